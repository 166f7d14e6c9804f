import type { ProblemVariants } from '../../../problems/export/variants.ts'
import { formatWorksheetHtml } from '../../../problems/export/worksheet.ts'
import { WORKSHEET_CSS } from '../../../problems/export/worksheetStyles.ts'

/** Some browsers return from `print()` before they have read the page, so a frame stays until the next printing. */
let previousFrame: HTMLIFrameElement | undefined

/** Opens the browser's print dialog for a worksheet, which it loads into an invisible frame. */
export async function printWorksheet(groups: readonly ProblemVariants[]): Promise<void> {
  previousFrame?.remove()
  const frame = document.createElement('iframe')
  previousFrame = frame
  frame.className = 'visually-hidden'
  frame.inert = true
  frame.srcdoc = formatWorksheetHtml(groups, { includesStyles: false })
  await new Promise((resolve) => {
    frame.addEventListener('load', resolve, { once: true })
    document.body.append(frame)
  })
  const frameWindow = frame.contentWindow as Window & typeof globalThis
  // The frame inherits the Content Security Policy, which allows a style sheet that a script has constructed.
  const styles = new frameWindow.CSSStyleSheet()
  styles.replaceSync(WORKSHEET_CSS)
  frameWindow.document.adoptedStyleSheets = [styles]
  frameWindow.print()
}
