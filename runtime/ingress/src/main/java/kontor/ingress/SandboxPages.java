package kontor.ingress;

import kontor.ingress.routes.entities.SandboxRoute;
import org.jetbrains.annotations.ApiStatus;

/** The payment pages of a development node. */
@ApiStatus.Internal
@FunctionalInterface
public interface SandboxPages {
    /** The path of a page, before its session's id. */
    String PATH = SandboxRoute.PATH;

    /** A page; the body of a redirect is its target. */
    record Page(int status, String type, String body) {}

    Page answer(String method, String session, String form);
}
