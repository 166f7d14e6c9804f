import { fieldsOf } from '../../engine/text/fields.ts'

type HtmlFileContent =
  /** The text of a lecture file or a scenario file, and the JSON with a lecture's PDFs. Neither is validated yet. */
  | { readonly json: string; readonly pdfs?: string | undefined }
  | { readonly path: string }
  | { readonly refusal: string }

/** The two attributes can be in either order. */
const findJson = (html: string, id: string): string | undefined =>
  new RegExp(`<script (?:id="${id}" type="application/json"|type="application/json" id="${id}")>([^<]*)`).exec(
    html,
  )?.[1]

/** Reads the content of an HTML file from Clusterscope, without running it. Returns undefined for any other page. */
export function readHtmlFile(html: string): HtmlFileContent | undefined {
  const [lecture, run, start, slides] = ['lecture', 'run', 'start-path', 'screens'].map((id) => findJson(html, id))
  if (lecture !== undefined) return { json: lecture, pdfs: findJson(html, 'pdfs') }
  if (slides !== undefined)
    return { refusal: 'This file is an offline presentation, which has only pictures. Open it in your browser.' }
  if (run === undefined && start === undefined) {
    return html.includes('<script id="app" type="application/gzip">')
      ? { refusal: 'This file is Clusterscope itself, without a lecture or a run. Open it in your browser.' }
      : undefined
  }
  try {
    const content: unknown = JSON.parse(run ?? start ?? '')
    if (run === undefined && typeof content === 'string') return { path: content }
    const { scenario } = fieldsOf(content)
    if (scenario !== undefined) return { json: JSON.stringify(scenario) }
  } catch {
    // The refusal below also covers invalid JSON.
  }
  return { refusal: 'This file is incomplete or damaged. Download it again.' }
}
