/**
 * Cron expressions with time zones, and the ticks that they produce. Begin with {@link kontor.kernel.schedule.Cron}.
 *
 * <p>The parser is Kontor's own. cron-utils reads {@code 22-2} as {@code 22}, drops the {@code L} of {@code 1,L}, and
 * throws on {@code 31W} in February. Spring's and Quartz's expressions have no form with five fields, and neither
 * treats a day of month and a day of week as alternatives.
 */
@PublicApi
@NullMarked
package kontor.kernel.schedule;

import kontor.sdk.spi.PublicApi;
import org.jspecify.annotations.NullMarked;
