package kontor.node.transfer;

import static kontor.sdk.Do.*;

import kontor.node.transfer.words.$;
import kontor.node.transfer.words.Greeting;
import kontor.sdk.Business;
import kontor.sdk.Rule;

/** A clinic that greets each new patient, so that a test can see which rules an import starts. */
public final class Clinic implements Business {
    final Rule greeted = on($.Patient.created, patient -> db.create($.Greeting, new Greeting(newId(), patient.id())))
            .when(patient -> patient.lastName().equals("Greet"));
}
