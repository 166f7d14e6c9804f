import { escapeHtml } from '../../engine/text/escapeHtml.ts'

/** The attributes of an XML or HTML element. An attribute whose value is undefined is not written. */
type Attributes = Readonly<Record<string, string | number | undefined>>

/** Writes an element around `children`, which must already be markup. Without children, the element closes itself. */
export function formatXmlElement(name: string, attributes: Attributes, ...children: readonly string[]): string {
  const start = Object.entries(attributes).reduce(
    (tag, [key, value]) => (value === undefined ? tag : `${tag} ${key}="${escapeHtml(String(value))}"`),
    name,
  )
  return children.length === 0 ? `<${start}/>` : `<${start}>${children.join('\n')}</${name}>`
}

/** Writes an element without attributes around `children`, which must already be markup. */
export const wrapInXmlElement = (name: string, ...children: readonly string[]): string =>
  formatXmlElement(name, {}, ...children)

/** Writes an element that contains only text. */
export const formatXmlTextElement = (name: string, text: string | number, attributes: Attributes = {}): string =>
  formatXmlElement(name, attributes, escapeHtml(String(text)))

/** Writes a whole XML file. Moodle rejects a file whose first line is not the XML declaration. */
export const formatXmlDocument = (root: string): string => `<?xml version="1.0" encoding="UTF-8"?>\n${root}\n`
