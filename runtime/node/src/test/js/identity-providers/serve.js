// Serves the certified oidc-provider on loopback: as it is, and with the claims that Entra ID, Okta and Keycloak document.
// Prints its address, and ends with its standard input. The parameter login_hint names the person who signs in.
import { createPrivateKey, generateKeyPairSync, sign } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import Provider from "oidc-provider";

const [secret, redirect] = process.argv.slice(2);
// A generated key object shares a lock with its generator. Node.js deadlocks if it collects that while it exports the key as a JWK.
const newKey = () => createPrivateKey(generateKeyPairSync("rsa", { modulusLength: 2048, privateKeyEncoding: { type: "pkcs8", format: "pem" } }).privateKey);
const key = newKey();
const pick = (claims, ...names) => Object.fromEntries(Object.entries(claims).filter(([name]) => names.includes(name)));
const ada = { email: "ada@example.com", email_verified: true };

const vendors = {
  "/standard": {
    people: { ada, sam: { email: "sam@example.com", email_verified: true, roles: ["reader"] } },
    scopes: { profile: ["roles"] },
    conform: true,
  },

  // No email_verified anywhere, no email without a mailbox, groups as ids or left out, and a fixed user info.
  "/tenant/v2.0": {
    people: {
      assigned: { oid: "oid-1", email: "assigned@example.com", roles: ["reader"] },
      mailless: { oid: "oid-2", roles: ["reader"] },
      listed: { oid: "oid-3", email: "listed@example.com" },
      ada: { oid: "oid-4", email: ada.email },
      adaOfTheDomain: { oid: "oid-4", email: ada.email, xms_edov: true },
      adaOfAnotherDomain: { oid: "oid-5", email: ada.email, xms_edov: false },
      member: { oid: "oid-6", email: "member@example.com", groups: ["7f1c-group-id"] },
      busy: {
        oid: "oid-7",
        email: "busy@example.com",
        _claim_names: { groups: "src1" },
        _claim_sources: { src1: { endpoint: "https://graph.invalid/getMemberObjects" } },
      },
    },
    scopes: { openid: ["sub", "roles", "groups", "xms_edov"], profile: ["oid"] },
    claims: (use, all) => (use === "userinfo" ? pick(all, "email") : all),
  },

  // The ID token of the code flow is thin; groups need their scope. A custom server may always include them.
  "/oauth2/default": {
    people: {
      ada,
      adaInGroups: { ...ada, groups: ["Everyone"], always: true },
      sam: { email: "sam@example.com", email_verified: true, groups: ["Everyone", "support"] },
      throttled: ada,
    },
    scopes: { groups: ["groups"] },
    claims: (use, all) => (use === "userinfo" ? all : pick(all, "email", all.always && "groups")),
    around: async (call, next) => {
      await next();
      if (call.oidc?.route === "userinfo" && call.body.sub === "throttled") call.status = 429;
    },
  },

  // Roles of the realm are only in the access token, a JWT for another audience.
  "/realms/staff": {
    people: {
      ada,
      sam: { email: "sam@example.com", email_verified: true },
      mailless: { email_verified: false },
      unverified: { email: "new@example.com", email_verified: false },
      visitor: { email: "visitor@example.com", email_verified: true },
      otherKey: { email: "sam@example.com", email_verified: true },
      otherPerson: { email: "sam@example.com", email_verified: true },
      otherClient: { email: "sam@example.com", email_verified: true },
    },
    around: async (call, next) => {
      const bearer = call.get("authorization").match(/^Bearer [^.]+\.([^.]+)/);
      if (bearer) call.req.headers.authorization = `Bearer ${JSON.parse(Buffer.from(bearer[1], "base64url")).jti}`;
      await next();
      if (call.body?.access_token) call.body.access_token = realmToken(call.oidc, call.body.access_token);
    },
  },
};

function realmToken({ issuer, account, client }, opaque) {
  const who = account.accountId;
  const text = [
    { alg: "RS256", typ: "JWT", kid: "k1" },
    {
      iss: issuer,
      jti: opaque,
      aud: "account",
      sub: who === "otherPerson" ? "sam" : who,
      azp: who === "otherClient" ? "shop" : client.clientId,
      exp: Math.floor(Date.now() / 1000) + 300,
      realm_access: { roles: ["offline_access", ...(["ada", "visitor"].includes(who) ? [] : ["reader"])] },
    },
  ]
    .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
    .join(".");
  return `${text}.${sign("sha256", Buffer.from(text), who === "otherKey" ? newKey() : key).toString("base64url")}`;
}

function provider(issuer, { people, scopes, conform = false, claims = (_, all) => all, around }) {
  const one = new Provider(issuer, {
    clients: [
      { client_id: "console", client_secret: secret, redirect_uris: [redirect] },
      { client_id: "public", token_endpoint_auth_method: "none", redirect_uris: [redirect] },
    ],
    jwks: { keys: [{ ...key.export({ format: "jwk" }), kid: "k1" }] },
    pkce: { required: () => true },
    claims: { openid: ["sub"], email: ["email", "email_verified"], profile: ["name"], ...scopes },
    conformIdTokenClaims: conform,
    features: { devInteractions: { enabled: false } },
    interactions: { url: (_, { uid }) => `${issuer}/login/${uid}` },
    findAccount: (_, sub) => ({ accountId: sub, claims: (use) => ({ ...structuredClone(claims(use, people[sub])), sub }) }),
  });
  one.use(async (call, next) => {
    if (!call.path.startsWith("/login/")) return around ? around(call, next) : next();
    const { params } = await one.interactionDetails(call.req, call.res);
    const grant = new one.Grant({ accountId: params.login_hint, clientId: params.client_id });
    grant.addOIDCScope(params.scope);
    const result = { login: { accountId: params.login_hint }, consent: { grantId: await grant.save() } };
    call.redirect(await one.interactionResult(call.req, call.res, result));
  });
  return one.callback();
}

const server = createServer().listen(0, "127.0.0.1");
await once(server, "listening");
const address = `http://127.0.0.1:${server.address().port}`;
const mounted = Object.entries(vendors).map(([path, vendor]) => [path, provider(address + path, vendor)]);
// Entra ID also answers under the tenant's domain, with the same issuer.
mounted.push(["/example.com/v2.0", mounted[1][1]]);
server.on("request", (request, response) => {
  const [path, handle] = mounted.find(([path]) => request.url.startsWith(`${path}/`)) ?? [];
  if (!handle) return response.writeHead(404).end();
  request.originalUrl = request.url;
  request.url = request.url.slice(path.length);
  handle(request, response);
});
console.log(address);
process.stdin.on("end", () => process.exit()).resume();
