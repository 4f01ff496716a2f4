package my.template;

import kontor.sdk.Noun;
import kontor.sdk.Subject;
import kontor.sdk.Verb;

/** What a customer does. Their email address is their account. */
@Noun
public interface Customer {
    /** A customer signs up: {@code $.Customer.signup}. */
    @Verb
    record Signup(@Subject String email) {}

    /** A customer asks for a report: {@code $.Customer.report}. */
    @Verb(action = true)
    record Report(@Subject String email) {}
}
