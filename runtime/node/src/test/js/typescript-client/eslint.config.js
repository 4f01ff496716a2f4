import js from "@eslint/js";
import globals from "globals";
import ts from "typescript-eslint";

export default [
  // A schema imports all helper types, and a noun without references has an empty type for them.
  { ignores: ["built", "everything", "**/schema.d.ts"] },
  js.configs.recommended,
  ...ts.configs.recommended,
  { languageOptions: { globals: globals.browser } },
];
