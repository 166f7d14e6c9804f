import { escapeHtml } from '../../engine/text/escapeHtml.ts'
import { toScriptSafeJson } from './scriptSafeJson.ts'

/** The name of the whole app as one HTML file, relative to the site. */
export const SINGLE_FILE_NAME = 'clusterscope.html'

/** The name in URL paths of the lecture or assignment inside the single file. */
export const FILE_LECTURE_NAME = 'lecture/~file'

/** The parts of the single file that the build creates. Each but the licenses is safe to insert as it is. */
interface SingleFileParts {
  readonly policy: string
  /** A data URL. */
  readonly icon: string
  readonly style: string
  /** The app's code and data files, in packs that are each compressed with gzip and encoded as Base64. */
  readonly app: string
  /** The manual as JSON, in one such pack. An exported run leaves it out. */
  readonly manual: string
  /** JSON with the teacher's files of the prepared assignments, by their path. A students' file has none. */
  readonly assignments: string
  /** The script that unpacks and starts the app. */
  readonly loader: string
  readonly licenses: string
}

/** A file opens on the content that it holds. The kind is the id of the element that holds the content. */
type ContentKind = 'run' | 'lecture' | 'pdfs' | 'start-path'

const toAsciiHtml = (text: string): string =>
  escapeHtml(text).replace(/\P{ASCII}/gu, (character) => `&#${character.codePointAt(0)};`)

/** The result is ASCII. After one wider character, Chromium decodes and parses the file in twice the time. */
export const formatSingleFileHtml = ({
  policy,
  icon,
  style,
  app,
  manual,
  assignments,
  loader,
  licenses,
}: SingleFileParts): string =>
  `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta id="policy" http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="color-scheme" content="light dark">
<title>Clusterscope</title>
<link id="icon" rel="icon" href="${icon}">
<script id="loader">${loader}</script>
<style id="style">${style}</style>
</head>
<body>
<noscript>Clusterscope runs its simulations in the browser and needs JavaScript.</noscript>
<div id="root"><p id="startup" role="status">Loading Clusterscope&hellip;</p></div>
<template id="licenses">${toAsciiHtml(licenses)}</template>
<script id="app" type="application/gzip">${app}</script>
<script id="manual" type="application/gzip">${manual}</script>
<script id="assignments" type="text/plain">${assignments}</script>
<template id="end"></template>
</body>
</html>
`

const textOf = (id: string): string => document.getElementById(id)?.textContent ?? ''
const attributeOf = (id: string, name: string): string => document.getElementById(id)?.getAttribute(name) ?? ''

export const readLicenses = (): string =>
  document.querySelector<HTMLTemplateElement>('#licenses')?.content.textContent ?? ''

/** Returns the single file without content. A page from the disk cannot fetch itself, so it copies its own parts. */
export async function loadSingleFileHtml(): Promise<string> {
  if (import.meta.env.IS_SINGLE_FILE)
    return formatSingleFileHtml({
      policy: attributeOf('policy', 'content'),
      icon: attributeOf('icon', 'href'),
      style: textOf('style'),
      app: textOf('app'),
      manual: textOf('manual'),
      assignments: textOf('assignments'),
      loader: textOf('loader'),
      licenses: readLicenses(),
    })
  const response = await fetch(SINGLE_FILE_NAME).catch(() => undefined)
  if (!response?.ok) throw new Error('the app could not be loaded. Check your connection, then try again.')
  return response.text()
}

/** Empties a part of the single file. The manual is a quarter of its size, and the assignments hold answers. */
export const withoutPart = (html: string, id: 'manual' | 'assignments'): string =>
  html.replace(new RegExp(`(<script id="${id}"[^>]*>)[^<]*`), '$1')

/** Returns the teacher's files of the prepared assignments in this page, by their path. A worker gets none. */
export const readAssignmentFiles = (): Readonly<Record<string, string>> =>
  JSON.parse(globalThis.document?.getElementById('assignments')?.textContent || '{}')

/** Returns the single file with content that it opens on. */
export const withContent = (html: string, kind: ContentKind, title: string, content: unknown): string =>
  html
    .replace(/(?<=<title>)[^<]*/, () => escapeHtml(title) || 'Clusterscope')
    .replace(
      '<noscript>',
      (tag) => `<script id="${kind}" type="application/json">${toScriptSafeJson(content)}</script>\n${tag}`,
    )

/** Returns the JSON text of this page's content, or undefined if the page has no content of that kind. */
export const readContent = (kind: ContentKind): string | undefined => textOf(kind) || undefined

/** Returns the URL path at which this page opens if its URL has none. */
export function readStartPath(): string | undefined {
  try {
    return String(JSON.parse(textOf('start-path')))
  } catch {
    return readContent('lecture') && `/${FILE_LECTURE_NAME}`
  }
}
