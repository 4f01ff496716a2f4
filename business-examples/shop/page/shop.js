// The page never names its customer: the policy in EcommerceBusiness selects the rows by the caller's claims.

const element = (selector) => document.querySelector(selector);
const address = (path) => element("meta[name=kontor]").content + path;
const money = new Intl.NumberFormat("en", { style: "currency", currency: "EUR" });
const tell = (text) => (element("#notice").textContent = text);
const action = (textContent, onclick) => Object.assign(document.createElement("button"), { type: "button", textContent, onclick });
const icon = (className, ariaLabel, onclick) => Object.assign(action("", onclick), { className, ariaLabel, title: ariaLabel });

let products = [];
const quantities = new Map();
/** The shop places one order for each id, so an unchanged cart can safely be sent again. */
let cartId;

/** Tokens expire, so each request asks again. With an identity provider, call its library here, which renews them. */
const currentToken = async () => element("#token").value.trim();

/** Calls show with each result of a live query. EventSource cannot send a token, so this reads the stream with fetch. */
async function live(path, show) {
  for (;;) {
    // A page that the browser keeps for its back button would hold two of the six connections to the node.
    const leaving = new AbortController();
    addEventListener("pagehide", () => leaving.abort(), { once: true });
    try {
      const headers = { Authorization: `Bearer ${await currentToken()}`, Accept: "text/event-stream" };
      const response = await fetch(address(path), { headers, signal: leaving.signal });
      if (response.status === 401 || response.status === 403) return (await response.json()).detail;
      if (response.ok) await readEvents(response, show);
    } catch {
      // The node is restarting or unreachable.
    }
    element("#state").textContent = "Reconnecting …";
    await new Promise((resolve) => setTimeout(resolve, 500 + 4000 * Math.random()));
  }
}

async function readEvents(response, show) {
  const reader = response.body.pipeThrough(new TextDecoderStream()).getReader();
  let rest = "";
  for (let chunk = await reader.read(); !chunk.done; chunk = await reader.read()) {
    const events = (rest + chunk.value).split("\n\n");
    rest = events.pop();
    const newest = events.findLast((event) => event.startsWith("data: "));
    if (newest) {
      element("#state").textContent = "Live";
      show(JSON.parse(newest.slice("data: ".length)));
    }
  }
}

function fill(selector, rows, empty) {
  const body = element(selector);
  const heads = body.parentElement.tHead.rows[0].cells;
  body.replaceChildren();
  for (const values of rows) {
    const row = body.insertRow();
    values.forEach((value, i) => Object.assign(row.insertCell(), { className: heads[i].className }).append(...[value].flat()));
  }
  if (!rows.length) Object.assign(body.insertRow().insertCell(), { textContent: empty, colSpan: heads.length });
}

function status(order) {
  if (order.status !== "pending") return Object.assign(document.createElement("span"), { textContent: order.status, title: order.reason ?? "" });
  const cancel = action("Cancel", () => send("Order.cancel", { id: order.id }));
  return order.paymentUrl ? ["pending", action("Pay", () => location.assign(order.paymentUrl)), cancel] : ["payment under way", cancel];
}

function showOrders({ items }) {
  const line = ({ state }) => [state.id, state.items.map((item) => `${item.quantity} × ${item.product}`).join(", "), status(state), money.format(state.total)];
  fill("#orders", items.map(line), "You have no orders yet.");
}

function showStock({ items }) {
  products = items.map(({ state }) => state);
  const left = (product) => (product.inventory ? [product.inventory, icon("more", `Add ${product.name}`, () => add(product, 1))] : "sold out");
  fill("#stock", products.map((product) => [product.name, money.format(product.price), left(product)]), "The catalogue is empty.");
  showCart();
}

const lines = () => products.map((product) => ({ ...product, quantity: quantities.get(product.id) })).filter((line) => line.quantity > 0);
const total = () => Number(lines().reduce((sum, line) => sum + line.price * line.quantity, 0).toFixed(6));

function add(product, units) {
  quantities.set(product.id, Math.min(product.inventory, (quantities.get(product.id) ?? 0) + units));
  cartId = crypto.randomUUID();
  showCart();
}

function showCart() {
  const fewer = (line) => icon("fewer", `Remove one ${line.name}`, () => add(line, -1));
  fill("#cart", lines().map((line) => [line.name, [line.quantity, fewer(line)], money.format(line.price * line.quantity)]), "");
  element("#total").textContent = money.format(total());
  element("#checkout").hidden = !lines().length;
}

/** Returns the answer to a command, or else tells the customer why there is none. */
async function send(verb, payload) {
  tell("");
  try {
    const response = await fetch(address(`/verbs/${verb}`), {
      method: "POST",
      headers: { Authorization: `Bearer ${await currentToken()}`, "Content-Type": "application/json", "Idempotency-Key": crypto.randomUUID() },
      body: JSON.stringify(payload),
    });
    const answer = await response.json();
    if (answer.result) return answer.result;
    if (response.status === 202) tell("We have your request, and need more time for it.");
    // Only the refusals of the shop's rules are written for customers.
    else if (answer.code === "KON-2500") tell(`Sorry, ${answer.detail}.`);
    else tell(response.status === 403 ? "Your account may not do that. To order, it needs a verified mail address." : "Sorry, that did not work. Please try again.");
  } catch {
    tell("The shop cannot be reached. Please try again.");
  }
}

element("#checkout").onsubmit = async (event) => {
  event.preventDefault();
  event.submitter.disabled = true;
  const order = await send("Order.place", {
    cart: cartId,
    quantities: Object.fromEntries(lines().map((line) => [line.id, line.quantity])),
    expectedTotal: total(),
    shippingAddress: Object.fromEntries([...new FormData(event.target)].filter(([, value]) => value)),
  });
  event.submitter.disabled = false;
  if (!order) return;
  quantities.clear();
  showCart();
  if (order.paymentUrl) location.assign(order.paymentUrl);
  else scrollTo(0, 0);
};

element("#support").onsubmit = async (event) => {
  event.preventDefault();
  element("output").textContent = "…";
  element("output").textContent = (await send("Support.ask", { text: element("#question").value }))?.text ?? "";
};

element("#sign-in").onsubmit = async (event) => {
  event.preventDefault();
  element("#sign-in").hidden = true;
  element("main").hidden = false;
  sessionStorage.setItem("token", await currentToken());
  const [refusal] = await Promise.all([live("/db/Order?sort=-createdAt&limit=20", showOrders), live("/db/Product?sort=name&limit=50", showStock)]);
  sessionStorage.removeItem("token");
  element("#state").textContent = `Signed out: ${refusal}`;
  element("main").hidden = true;
  element("#sign-in").hidden = false;
  showOrders({ items: [] });
  quantities.clear();
  element("output").textContent = "";
  for (const form of document.forms) form.reset();
  tell("");
};

element("#sign-out").onclick = () => {
  sessionStorage.removeItem("token");
  location.reload();
};

// The customer stays signed in on the way to the payment page and back, until the tab is closed.
element("#token").value = sessionStorage.getItem("token");
if (element("#token").value) element("#sign-in").requestSubmit();
