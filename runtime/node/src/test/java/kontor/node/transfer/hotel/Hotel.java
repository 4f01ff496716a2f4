package kontor.node.transfer.hotel;

import static kontor.sdk.Do.*;

import kontor.sdk.Business;
import kontor.sdk.Rule;

/** Rules that do nothing: a test counts their runs. */
public final class Hotel implements Business {
    final Rule welcome = on($.Guest.created, _ -> {});

    final Rule pamper = on($.Guest.created, _ -> {}).when(guest -> "suite".equals(guest.wishes()));

    final Rule changed = on($.Guest.updated, _ -> {});

    final Rule regular = on($.Guest.nights.reaches(10), _ -> {});

    final Rule thank = on($.Visit.created, _ -> {});

    final Rule audit = on($.everything, _ -> {});

    final Rule expect = on($.Guest.expected, guest -> {
        next($.Guest.created, about(guest.id()), days(1));
    });
}
