import { toBase64 } from '@exodus/bytes/base64.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { escapeHtml } from '../../engine/text/escapeHtml.ts'
import { hasFormulaMarkup } from '../../narration/story/formulaMarkup.ts'
import { captureInlineFormula, splitAtHighlights, typesetText } from '../export/captureFormulas.ts'
import { EXPORT_AUTHOR_NAME, type ExportedScreen, numberScreens } from '../export/exportedScreen.ts'
import viewerCss from './lectureViewer.css?raw'
import { startExportedLectureViewer, type TypesetText } from './lectureViewer.ts'
import { toScriptSafeJson } from './scriptSafeJson.ts'

const VIEWER_MARKUP = `<main>
<p id="topic" dir="auto"></p>
<h1 id="headline" dir="auto" aria-live="polite"></h1>
<p id="summary" dir="auto"></p>
<div id="picture" role="img"></div>
</main>
<section id="speaker" aria-label="Speaker notes" hidden>
<h2>Notes</h2><p id="notes" dir="auto"></p>
<h2>Next</h2><p id="upcoming" dir="auto"></p>
</section>
<footer>
<p id="question" dir="auto"></p>
<nav aria-label="Lecture controls">
<button id="present" title="Full screen (P)">Present</button>
<button id="open-speaker" title="Show the notes in a second window (S)">Speaker view</button>
<button id="back" aria-label="Previous slide" title="Previous slide (←)">←</button>
<button id="forward" aria-label="Next slide" title="Next slide (→)">→</button>
</nav>
<p id="position"></p>
</footer>
<div id="blank" role="status" aria-label="The screen is blank. Press K to continue." hidden></div>`

/**
 * Collects the screens of a lecture for one HTML file. Each picture brings its own copy of the fonts, so the file keeps
 * the style rules of all pictures in one place, without duplicates.
 */
export class LectureHtmlBuilder {
  readonly #pictureRules = new Set<string>()
  readonly #typesetTexts: TypesetText[] = []

  /** Returns the SVG image without its style element, and remembers the element's rules. */
  extractStyles(svg: string): string {
    return svg.replace(/<style>([^<]*)<\/style>/, (_, css: string) => {
      for (const rule of css.split(/(?<=})/)) this.#pictureRules.add(rule)
      return ''
    })
  }

  /** Draws the formulas in the texts of the screens. The pictures already have theirs. */
  async typesetFormulas(screens: readonly ExportedScreen<string>[]): Promise<void> {
    for (const { hasFormulas, picture, headline, highlights, summary, question, notes } of screens) {
      const headlines = picture === undefined ? [] : [headline, ...splitAtHighlights(headline, highlights)]
      for (const text of hasFormulas ? new Set([...headlines, summary, question, notes]) : []) {
        if (text === undefined || !hasFormulaMarkup(text)) continue
        const parts = (await typesetText(text)).map(async (part) => {
          if (typeof part === 'string') return part
          const image = await captureInlineFormula(part)
          return { ...image, svg: this.extractStyles(image.svg) }
        })
        this.#typesetTexts.push([text, await Promise.all(parts)])
      }
    }
  }

  /**
   * Returns an HTML page that presents the screens without any network request. Pass each screen's picture through
   * `extractStyles` first.
   */
  build(title: string, screens: readonly ExportedScreen<string>[]): string {
    // Remove carriage returns. The browser removes them before it checks the hashes in the policy below.
    const style = (viewerCss + [...this.#pictureRules].join('')).replaceAll('\r', '')
    const script = `(${startExportedLectureViewer.toString()})()`.replaceAll('\r', '')
    const policy = [
      "default-src 'none'",
      `script-src '${cspHashOf(script)}'`,
      `style-src '${cspHashOf(style)}'`,
      'font-src data:',
      'img-src data:',
      "base-uri 'none'",
      "form-action 'none'",
    ]
    return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy.join('; ')}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="generator" content="${EXPORT_AUTHOR_NAME}">
<title>${escapeHtml(title)}</title>
<link rel="icon" href="data:,">
<style>${style}</style>
</head>
<body>
<noscript>This lecture needs JavaScript.</noscript>
${VIEWER_MARKUP}
<script type="application/json" id="screens">${toScriptSafeJson(numberScreens(screens))}</script>
<script type="application/json" id="formulas">${toScriptSafeJson(this.#typesetTexts)}</script>
<script>${script}</script>
</body>
</html>
<!-- The fonts Inter, Source Serif 4, JetBrains Mono and KaTeX are licensed under the SIL Open Font License 1.1. -->
`
  }
}

/**
 * Returns the hash that allows an inline script or style in a Content Security Policy. It does not use `crypto.subtle`,
 * which is missing on a site without HTTPS.
 */
const cspHashOf = (text: string): string => `sha256-${toBase64(sha256(new TextEncoder().encode(text)))}`
