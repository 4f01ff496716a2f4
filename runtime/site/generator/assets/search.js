// The search dialog. Pagefind searches in the browser, in an index that is part of the site.
/* global PagefindUI */

const dialog = document.querySelector("dialog");
const results = dialog.querySelector(".results");

if (location.protocol === "file:") {
  results.textContent = "A browser cannot load the search index from a folder. Run ./kontor docs --serve to search.";
} else {
  const root = new URL("..", document.currentScript.src).pathname;
  new PagefindUI({ element: results, bundlePath: `${root}pagefind/`, baseUrl: root, showImages: false, showSubResults: true });
}

function openSearch(event) {
  event.preventDefault();
  dialog.showModal();
  results.querySelector("input")?.focus();
}

document.querySelector("button.search").addEventListener("click", openSearch);
document.addEventListener("keydown", (event) => {
  if (event.key === "/" && !dialog.open) openSearch(event);
  if (event.key === "Escape") dialog.close();
});
// A result on the current page only scrolls, which would leave the dialog open.
results.addEventListener("click", (event) => {
  if (event.target.closest("a")) dialog.close();
});
