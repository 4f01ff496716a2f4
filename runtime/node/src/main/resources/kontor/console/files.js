// Stored files: a link with a preview, and a field that uploads one.

import { useEffect, useRef, useState } from "./lib/hooks.js";
import { bytes, encode, get, save, upload } from "./api.js";
import { Unread } from "./entered.js";
import { Action, Dialog, Failure, h, useLoad } from "./ui.js";

const LARGEST_PREVIEW = 25_000_000;
const LONGEST_TEXT = 20_000;
// None of these can hold a script. An object URL has this page's origin, so no other type may get one.
const PICTURES = ["image/png", "image/jpeg", "image/gif", "image/webp", "image/avif"];
const PDF = "application/pdf";

export const isFile = (schema) => schema.format === "file-id";

const path = (id) => `/files/${encode(id)}`;
const size = (count) => (count < 1000 ? `${count} bytes` : count < 1e6 ? `${Math.round(count / 1000)} kB` : `${(count / 1e6).toFixed(1)} MB`);
const typeOf = (file) => file.type.split(";")[0].trim().toLowerCase();
const isPicture = (file) => PICTURES.includes(typeOf(file)) && file.size <= LARGEST_PREVIEW;
const isText = (file) => /^text\/|^application\/(json|xml)$/.test(typeOf(file));
const hasPreview = (file) => file.size <= LARGEST_PREVIEW && (isPicture(file) || isText(file) || (typeOf(file) === PDF && navigator.pdfViewerEnabled));

// The bytes are fetched, because an element's own request would lack the key.
function Preview({ file }) {
  const { data, error } = useLoad(async (signal) => {
    const blob = await bytes(path(file.id), {}, signal);
    return isText(file) ? { text: await blob.slice(0, LONGEST_TEXT).text() } : { url: URL.createObjectURL(blob.slice(0, blob.size, typeOf(file))) };
  }, [file.id]);
  useEffect(() => () => data?.url && URL.revokeObjectURL(data.url), [data]);
  if (!data) return error ? h(Failure, { error }) : h("span", { class: "faint" }, "Loading …");
  if (!data.url) return h("pre", { class: "json", tabindex: 0 }, data.text, file.size > LONGEST_TEXT ? " …" : "");
  return isPicture(file) ? h("img", { class: "preview", src: data.url, alt: file.name }) : h("iframe", { class: "preview", src: data.url, title: file.name });
}

function FileDialog({ file, onClose }) {
  const download = async () => save(await bytes(path(file.id)), file.name);
  return h(
    Dialog,
    { title: file.name, onClose },
    h("p", { class: "faint" }, `${typeOf(file)} · ${size(file.size)}`),
    hasPreview(file) ? h(Preview, { file }) : h("p", null, "This file has no preview. Download it to open it."),
    h("div", { class: "actions" }, h(Action, { label: "Download", kind: "primary", run: download }), h("button", { type: "button", onClick: onClose }, "Close")),
  );
}

/** A file's name, which opens its preview. Unless it is `brief`, a picture is shown at once. */
export function FileLink({ id, brief }) {
  const { data: file, error } = useLoad((signal) => get(`${path(id)}/about`, {}, signal), [id]);
  const [open, setOpen] = useState(false);
  if (error || file?.id !== id) return h("span", { class: "faint", title: error?.message }, error ? "file not available" : "…");
  return h(
    "span",
    { class: "file" },
    h("button", { type: "button", class: brief ? "plain link cell" : "plain link", title: file.name, onClick: () => setOpen(true) }, file.name),
    brief ? null : h("span", { class: "faint" }, ` ${size(file.size)}`),
    !brief && isPicture(file) ? h("span", { class: "thumbnail", onClick: () => setOpen(true) }, h(Preview, { file })) : null,
    open ? h(FileDialog, { file, onClose: () => setOpen(false) }) : null,
  );
}

/** Uploads the chosen file, and passes on its id. `label` wraps the input. */
export function FileField({ value, onChange, label }) {
  // Other fields change during an upload, so its end must use the newest callback.
  const newest = useRef(null);
  newest.current = onChange;
  const running = useRef(null);
  useEffect(() => () => running.current?.abort(), []);
  const choose = async ({ target }) => {
    const [file] = target.files;
    if (!file) return;
    running.current?.abort();
    const { signal } = (running.current = new AbortController());
    onChange(new Unread("", `${file.name} is being uploaded …`));
    const next = await upload(file, signal).then((stored) => stored.id, (e) => new Unread("", `${file.name} was not uploaded: ${e.message}`));
    if (signal.aborted) return;
    target.value = "";
    newest.current(next);
  };
  const remove = () => {
    running.current?.abort();
    onChange(null);
  };
  return [
    label(h("input", { type: "file", onChange: choose })),
    value ? h("div", { class: "chosen" }, typeof value === "string" ? h(FileLink, { id: value }) : null, h("button", { type: "button", class: "plain link", onClick: remove }, "Remove")) : null,
  ];
}
