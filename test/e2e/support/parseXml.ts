import type { Page } from '@playwright/test'

export interface XmlElement {
  readonly name: string
  readonly namespace: string | null
  readonly attributes: Readonly<Record<string, string>>
  readonly text: string
  readonly children: readonly XmlElement[]
}

/** Parses texts with the browser's parser, which shares no code with the exporters. Throws if XML is malformed. */
export async function parseDocuments(
  page: Page,
  texts: readonly string[],
  type: DOMParserSupportedType = 'application/xml',
): Promise<XmlElement[]> {
  const json = await page.evaluate(
    ({ texts, type }) => {
      const convert = (element: Element) => ({
        name: element.localName,
        namespace: element.namespaceURI,
        attributes: Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value])),
        text: element.textContent,
        children: [...element.children].map(convert),
      })
      const roots = texts.map((text) => {
        const parsed = new DOMParser().parseFromString(text, type)
        const error = parsed.querySelector('parsererror')
        if (error) throw new Error(error.textContent)
        return convert(parsed.documentElement)
      })
      return JSON.stringify(roots)
    },
    { texts, type },
  )
  return JSON.parse(json)
}

export const parseXml = async (page: Page, text: string) => (await parseDocuments(page, [text]))[0]
export const parseHtml = async (page: Page, text: string) => (await parseDocuments(page, [text], 'text/html'))[0]

/** Returns the elements at a path of child names, such as `name/text`. */
export const elementsAt = (root: XmlElement, path: string): XmlElement[] =>
  path
    .split('/')
    .reduce((found, name) => found.flatMap(({ children }) => children.filter((child) => child.name === name)), [root])

/** Returns the element at a path, and throws unless there is exactly one. */
export function elementAt(root: XmlElement, path: string): XmlElement {
  const found = elementsAt(root, path)
  if (found.length !== 1) throw new Error(`${root.name} has ${found.length} elements at ${path}`)
  return found[0]
}

export const descendantsNamed = (root: XmlElement, name: string): XmlElement[] =>
  root.children.flatMap((child) => [...(child.name === name ? [child] : []), ...descendantsNamed(child, name)])
