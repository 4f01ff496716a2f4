/** Renders the templates of emails, for nodes and for rehearsals. Begin with {@link kontor.templates.MailTemplates}. */
@ApiStatus.Internal
@NullMarked
package kontor.templates;

import org.jetbrains.annotations.ApiStatus;
import org.jspecify.annotations.NullMarked;
