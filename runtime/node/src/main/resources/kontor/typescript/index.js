export { connect } from "./client.js";
export { KontorError } from "./errors.js";
