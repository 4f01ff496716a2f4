/** The webhooks of a running node: its subscriptions, their secrets, and the events that they get. */
@NullMarked
package kontor.node.webhook;

import org.jspecify.annotations.NullMarked;
