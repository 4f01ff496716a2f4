import js from "@eslint/js";
import globals from "globals";

// These scripts are not linted; every other one is. A name may leave this list, but none is added.
const exempt = [
  "access.js", "api.js", "app.js", "bulk.js", "deliveries.js", "entity.js", "events.js",
  "exact.js", "flow.js", "form.js", "keys.js", "node.js", "overview.js", "plot.js",
  "releases.js", "rows.js", "rules.js", "runs.js", "schedules.js", "shown.js", "tasks.js",
  "ui.js", "webhooks.js",
];

export default [
  { ignores: exempt.map((name) => `console/${name}`) },
  js.configs.recommended,
  { languageOptions: { globals: globals.browser } },
];
