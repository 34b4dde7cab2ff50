export function count(value: number): string {
  return value.toLocaleString("en");
}

export function duration(micros: number): string {
  const size = Math.abs(micros);
  if (size < 1e3) {
    return `${Math.round(micros)} µs`;
  }
  if (size < 1e6) {
    return `${(micros / 1e3).toFixed(1)} ms`;
  }
  return size < 120e6 ? `${(micros / 1e6).toFixed(2)} s` : roundDuration(micros);
}

const UNITS: [string, number][] = [
  ["d", 86_400e6],
  ["h", 3_600e6],
  ["min", 60e6],
  ["s", 1e6],
  ["ms", 1e3],
  ["µs", 1],
];

/** In its two largest units and without zeros, such as "2 min 30 s" or "1.5 s". */
export function roundDuration(micros: number): string {
  const size = Math.abs(micros);
  const [large, small] = UNITS.filter(([, length]) => length <= size);
  if (large === undefined) {
    return "0";
  }
  if (small === undefined || size < 60e6) {
    return `${count(micros / large[1])} ${large[0]}`;
  }
  const rest = Math.floor((size % large[1]) / small[1]);
  return `${count(Math.trunc(micros / large[1]))} ${large[0]}${rest > 0 ? ` ${rest} ${small[0]}` : ""}`;
}

export function bytes(value: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, value)) / 10));
  return power === 0 ? `${value} B` : `${(value / 1024 ** power).toFixed(1)} ${"KMGT"[power - 1]}iB`;
}

export function percent(part: number, whole: number): string {
  return whole > 0 ? `${Math.round((100 * part) / whole)} %` : "";
}

/** In the reader's zone. */
export function instant(millis: number): string {
  return `${second(millis)}.${String(millis % 1000).padStart(3, "0")}`;
}

/** As a constant of Java is meant. */
export function word(constant: string): string {
  return constant.toLowerCase().replaceAll("_", " ");
}

export function sum(values: number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

export function shorten(text: string, most: number): string {
  const codePoints = [...text];
  return codePoints.length > most ? `${codePoints.slice(0, most - 1).join("")}…` : text;
}

/** As {@link instant}, without the milliseconds. */
export function second(millis: number): string {
  return new Date(millis).toLocaleString("sv");
}

export function plural(value: number, thing: string): string {
  return `${count(value)} ${thing}${value === 1 ? "" : "s"}`;
}

/** What is not known stays empty. */
export function told(value: number | undefined, text: (value: number) => string): string {
  return value === undefined ? "" : text(value);
}

/** Messages begin in lower case. Only Akkord's own first words are changed, because others may be names. */
export function sentence(message: string): string {
  return message.replace(
    /^(the|this|it|its|task|graph|there|no|all|waits|retrying|paused) /,
    (first) => first.charAt(0).toUpperCase() + first.slice(1),
  );
}

/** Replaces the names that the compiler gives to lambdas. */
export function readable(name: string): string {
  return name.replace(/lambda\$(\w+)\$[0-9a-f]+\$\d+/g, "$1 (lambda)");
}

export function sharing({ pool, priority, weight }: { pool: string; priority: number; weight: number }): string {
  return `Pool ${pool}, priority ${priority}, weight ${weight}`;
}
