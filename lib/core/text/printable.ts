/** Escapes control characters, except newlines and tabs, so that a terminal shows them as text. */
export const printable = (text: string): string => text.replaceAll(/(?![\t\n])\p{Cc}/gu, escaped);

/** `JSON.stringify` leaves the characters from DEL upwards, so they get a form that is valid in JSON. */
function escaped(sign: string): string {
  const code = sign.charCodeAt(0).toString(16).padStart(2, '0');
  return sign < '\x7f' ? `\\x${code}` : `\\u00${code}`;
}
