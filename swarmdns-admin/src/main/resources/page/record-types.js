// The fields of each record type, and the conversion between field values and record data in zone file syntax.
// @ts-nocheck

// A field's `kind` is "number", "name", "word", "string" (quoted in the record data), "rest" or "text". A field of
// the last two kinds extends to the end of the data.
const field = (kind) => (label, example, more) => ({ kind, label, example, ...more });
const [number, name, word, string, rest, text] = ["number", "name", "word", "string", "rest", "text"].map(field);
const choice = (label, example, options) => word(label, example, { options });
const OPTIONAL = { isOptional: true };

const ALGORITHMS = {
  8: "RSA/SHA-256",
  10: "RSA/SHA-512",
  13: "ECDSA P-256/SHA-256",
  14: "ECDSA P-384/SHA-384",
  15: "Ed25519",
  16: "Ed448",
};

const SERVICE_BINDING = [
  number("Priority (0 for an alias)", "1"),
  name("Target (. for this name)", "."),
  rest("Parameters", "alpn=h2,h3", OPTIONAL),
];

/** For each type: its purpose, its fields in the order of the record data, an example owner name and a default TTL. */
export const TYPES = {
  A: { purpose: "Maps a name to an IPv4 address.", fields: [word("IPv4 address", "192.0.2.1")] },
  AAAA: { purpose: "Maps a name to an IPv6 address.", fields: [word("IPv6 address", "2001:db8::1")] },
  ALIAS: {
    purpose: "Serves the addresses of another name. Unlike a CNAME record, it is allowed at the zone's apex.",
    fields: [name("Target", "lb.example.net")],
  },
  CAA: {
    purpose: "Specifies which certificate authorities may issue certificates for a name.",
    fields: [
      choice("Flags", "0", { 0: "not critical", 128: "critical" }),
      choice("Tag", "issue", { issue: "certificates", issuewild: "wildcards", issuemail: "S/MIME", iodef: "reports" }),
      string("Authority or report URL", "letsencrypt.org", OPTIONAL),
    ],
  },
  CNAME: {
    purpose: "Makes a name an alias of another name. An alias can have no other records.",
    fields: [name("Target", "host.example.net")],
    owner: "www",
  },
  DNAME: { purpose: "Redirects all names below a name to another domain.", fields: [name("Target", "example.net")] },
  DS: {
    purpose: "Secures the delegation of a signed subdomain.",
    fields: [
      number("Key tag", "12345"),
      choice("Algorithm", "13", ALGORITHMS),
      choice("Digest type", "2", { 1: "SHA-1", 2: "SHA-256", 4: "SHA-384" }),
      rest("Digest", "hexadecimal digits"),
    ],
    owner: "subdomain",
  },
  HTTPS: { purpose: "Specifies how browsers connect to a web site.", fields: SERVICE_BINDING },
  MX: {
    purpose: "Specifies a mail server. Senders try the lowest priority first.",
    fields: [number("Priority", "10"), name("Mail server", "mail.example.org")],
  },
  NAPTR: {
    purpose: "Rewrites a name to a URI or to another name, as in SIP and ENUM.",
    fields: [
      number("Order", "100"),
      number("Preference", "10"),
      string("Flags", "S", OPTIONAL),
      string("Service", "SIP+D2U", OPTIONAL),
      string("Regular expression", "", OPTIONAL),
      name("Replacement (. for none)", "_sip._udp.example.org"),
    ],
  },
  NS: {
    purpose: "Specifies a name server for the zone, or delegates a subdomain.",
    fields: [name("Name server", "ns1.example.net")],
  },
  POOL: {
    purpose: "Answers with the healthy targets of a pool from the Steering view. A short TTL speeds up failover.",
    defaultTtl: "30 s",
    fields: [word("Pool", "eu")],
    owner: "www",
  },
  PTR: { purpose: "Maps an address to a host name.", fields: [name("Host name", "host.example.org")] },
  SOA: {
    purpose: "Sets the zone's contact and timers, in seconds. The serial increases automatically.",
    fields: [
      name("Primary name server", "ns1.example.net"),
      name("Contact (email address)", "hostmaster@example.org"),
      number("Serial", "1"),
      number("Refresh", "7200"),
      number("Retry", "900"),
      number("Expire", "1209600"),
      number("Negative TTL", "300"),
    ],
  },
  SRV: {
    purpose: "Specifies the server of a service. The name begins with the service and the protocol.",
    fields: [
      number("Priority", "10"),
      number("Weight", "5"),
      number("Port", "5060"),
      name("Target", "sip.example.org"),
    ],
    owner: "_sip._tcp",
  },
  SSHFP: {
    purpose: "Publishes the fingerprint of an SSH host key. You can paste a line from ssh-keygen -r.",
    fields: [
      choice("Algorithm", "4", { 1: "RSA", 2: "DSA", 3: "ECDSA", 4: "Ed25519", 6: "Ed448" }),
      choice("Fingerprint type", "2", { 1: "SHA-1", 2: "SHA-256" }),
      rest("Fingerprint", "hexadecimal digits"),
    ],
  },
  STEER: {
    purpose: "Selects a pool for each client by a policy from the Steering view. A short TTL speeds up failover.",
    defaultTtl: "30 s",
    fields: [word("Steering policy", "shop")],
    owner: "www",
  },
  SVCB: { purpose: "Specifies how clients connect to a service.", fields: SERVICE_BINDING, owner: "_dns" },
  TLSA: {
    purpose: "Specifies the certificate of a TLS service (DANE). The name begins with the port and the protocol.",
    fields: [
      choice("Usage", "3", { 0: "PKIX-TA", 1: "PKIX-EE", 2: "DANE-TA", 3: "DANE-EE" }),
      choice("Selector", "1", { 0: "certificate", 1: "public key" }),
      choice("Matching type", "1", { 0: "exact", 1: "SHA-256", 2: "SHA-512" }),
      rest("Certificate data", "hexadecimal digits"),
    ],
    owner: "_25._tcp.mail",
  },
  TXT: {
    purpose: "Publishes text, such as an SPF policy or a DKIM key. Quotes are optional, and long text is split.",
    fields: [text("Text", "v=spf1 mx -all")],
  },
};

const OTHER = { purpose: "Enter the data in zone file syntax.", fields: [rest("Data", "")] };

export const definitionOf = (type) => TYPES[type] ?? OTHER;

const TOKEN = /(?:"(?:[^"\\]|\\.)*"|\\.|\S)+/gs;

/** Removes the quotes of a text, unless the node would then read the text differently. */
function plainText(data) {
  const isPlain = /^("[^"\\]{255}" )*"[^"\\]+"$/.test(data) && !/^" | "$| TXT /i.test(data);
  return isPlain ? data.slice(1, -1).replaceAll('" "', "") : data;
}

/** Splits record data into the values of the type's fields. The last field receives any surplus. */
export function split(type, data) {
  const tokens = data.match(TOKEN) ?? [];
  return definitionOf(type).fields.map(({ kind }, i, { length }) => {
    const value = tokens.slice(i, i === length - 1 ? undefined : i + 1).join(" ");
    if (kind === "text") return plainText(data);
    // Quotes stay if they protect spaces at either end.
    return kind === "string" ? value.replace(/^"(?! )([^"]*)(?<! )"$/, "$1") : value;
  });
}

export function join(type, values) {
  const { fields } = definitionOf(type);
  // A CAA value that is sent without quotes lets the node add "mailto:" to an email address.
  const needsQuotes = (value) => !value.startsWith('"') && (type !== "CAA" || !value.includes("@"));
  const quoted = (value) => `"${value.replace(/(?<!\\)"/g, '\\"')}"`;
  return values
    .map((value) => value.trim())
    .map((value, i) => (fields[i].kind === "string" && needsQuotes(value) ? quoted(value) : value))
    .join(" ")
    .trim();
}
