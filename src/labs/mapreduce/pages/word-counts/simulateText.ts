import { decodeTextFile } from '../../../../engine/text/decode.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice } from '../../../../store/notices.ts'
import { formatLink } from '../../../../store/url/link.ts'
import { createScenarioFromText, truncateTextForJobFigure } from '../../textScenario.ts'
import type { WordMatchingMode } from './counting/wordTables.ts'

/** Opens a simulated word count job on as many lines of the text as the figure can show. */
export function openWordCountSimulation(title: string, text: string, words: WordMatchingMode): void {
  const scenario = createScenarioFromText(title, truncateTextForJobFigure(text), undefined)
  const path = formatLink({
    source: { builtIn: undefined },
    scenario: { ...scenario, config: { ...scenario.config, words } },
    tree: { branches: [{ origin: undefined }] },
    branch: 0,
    cursor: 0,
  })
  if (path !== undefined) location.hash = path
}

/**
 * The number of bytes to read from the start of the file. This is more than the figure can show, even in a file with
 * two bytes per character.
 */
const HEAD_BYTES = 8192

/** Opens a simulated word count job on the first lines of a file. */
export async function simulateFirstLinesOfFile(file: File): Promise<void> {
  const refuse = (why: string) =>
    void showErrorNotice(`Cannot count the words in ${file.name}`, [why], NOTICE_UNTIL_PAGE_CHANGES)
  try {
    const decoded = decodeTextFile(new Uint8Array(await file.slice(0, HEAD_BYTES).arrayBuffer()))
    if (!decoded.ok) return refuse(`The file ${decoded.why}.`)
    // The slice may end in the middle of a character.
    openWordCountSimulation(`The beginning of ${file.name}`, decoded.text.replace(/\ufffd$/, ''), 'asTheyStand')
  } catch {
    refuse('The file cannot be read. It may have been moved or changed.')
  }
}
