import { formatErrorLines } from '../engine/scenario/fault.ts'
import { type ScenarioParseResult, serializeScenario, validateScenario } from '../engine/scenario/parse.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { LABS } from '../labs/registry.ts'
import { readScenario } from '../protocols/readScenario.ts'
import { loadProtocol, scenarioFormats } from '../protocols/registry.ts'
import { useNotices } from '../store/notices.ts'
import { readTextFile } from '../store/readTextFile.ts'
import { attachScenarioFiles } from '../store/scenarioFiles.ts'
import { useSession } from '../store/session.ts'
import { useView } from '../store/view.ts'
import { downloadFile } from '../ui/download.ts'
import { askFor } from './asked.ts'
import { listLabs, loadLabViews } from './labParts.ts'
import { showWarnings, stopMotion } from './openScenario.ts'
import { openStoredScenario } from './openStoredScenario.ts'
import { openPage } from './useLink.ts'

/** The size limit for any file, chosen to allow large histories. Scenarios have their own limit. */
const MAX_bytes = 64_000_000

let picker: HTMLInputElement | undefined

/** Registers the hidden input that `openFilePicker` clicks. */
export function setPicker(input: HTMLInputElement | null): void {
  picker = input ?? undefined
}

/** Lets the user choose a scenario or text file, then opens it. */
export function pickFile(): void {
  picker?.click()
}

/**
 * Opens the first of the files. It can be a scenario file, a text for the lab that processes text, or a file that a lab
 * page can read. On any error, the current content stays on screen.
 */
export async function openFiles(files: readonly File[]): Promise<void> {
  const [file, ...others] = files
  if (file !== undefined) await askFor((isWanted) => openFile(file, others, isWanted))
}

async function openFile(file: File, others: readonly File[], isWanted: () => boolean): Promise<void> {
  const { show, clearPageNotices } = useNotices.getState()
  // Dismiss the errors about the previous file.
  clearPageNotices()
  const refuse = (lines: readonly string[]) =>
    show({ kind: 'error', clearsOnNavigation: true, title: `Could not open ${file.name}`, lines })
  let text: string
  let parsed: ScenarioParseResult | PagePlace
  try {
    const place = await pageReading(file)
    if (place !== undefined) return isWanted() ? openPage(place.lab, place.page, place.rest) : undefined
    text = await readTextFile(file, MAX_bytes)
  } catch (error) {
    return refuse([
      (error as Error).message,
      'Choose a scenario file (such as join.json), a text file, or a history of reads and writes.',
    ])
  }
  try {
    parsed = (await pageFor(file.name, text)) ?? (await scenarioIn(file, text))
  } catch (error) {
    return refuse([
      error instanceof RangeError
        ? error.message
        : 'Could not load the lab for this file. Check your connection, then try again.',
    ])
  }
  if (!isWanted()) return
  if ('page' in parsed) openPage(parsed.lab, parsed.page, parsed.rest)
  else {
    if (!parsed.ok) return refuse(formatErrorLines(parsed.faults))
    const attached = await attachScenarioFiles(parsed.scenario)
    if (!isWanted()) return
    if (!attached.ok) return refuse(attached.lines)
    const isEdit = !isScenarioFile(file, text) && replaceInput(attached.scenario)
    if (!isEdit && !(await openStoredScenario(attached.scenario, isWanted))) return
    await showWarnings(isScenarioFile(file, text) ? text : undefined)
  }
  if (others.length === 0) return
  const skipped = others.map(({ name }) => name).join(', ')
  show({
    kind: 'info',
    title: `Opened ${file.name}`,
    lines: [`You can open only one file at a time. These files were ignored: ${skipped}.`],
  })
}

/**
 * If a run of the same lab is open, applies the dropped text as an edit, so that Undo can restore the run. Returns
 * whether the edit was applied.
 */
function replaceInput(scenario: Scenario): boolean {
  const { opened, edit } = useSession.getState()
  if (opened?.scenario.lab !== scenario.lab || useView.getState().page !== undefined) return false
  stopMotion()
  useView.getState().followWord(undefined)
  return edit(() => scenario, 0, 'text').length === 0
}

/** A lab page and its URL state. */
interface PagePlace {
  readonly lab: string
  readonly page: string
  readonly rest: string
}

/** Finds a lab page that reads the file directly. */
async function pageReading(file: File): Promise<PagePlace | undefined> {
  const { page } = useView.getState()
  for (const lab of await listLabs(LABS)) {
    for (const { id, urlStateForFile } of lab.pages) {
      const rest = await urlStateForFile?.(file, page?.kind === 'lab' && page.lab === lab.id && page.id === id)
      if (rest !== undefined) return { lab: lab.id, page: id, rest }
    }
  }
  return undefined
}

/** Finds a lab page that can show this text. Returns undefined for a scenario and for word count input. */
async function pageFor(name: string, text: string): Promise<PagePlace | undefined> {
  for (const lab of await listLabs(LABS)) {
    for (const { id, urlStateForText } of lab.pages) {
      const rest = await urlStateForText?.(name, text)
      if (rest !== undefined) return { lab: lab.id, page: id, rest }
    }
  }
  return undefined
}

const isNamedScenario = ({ name, type }: File) => /\.json$/i.test(name) || type === 'application/json'

/** Any other text is treated as the input of a job. */
const isScenarioFile = (file: File, text: string) => isNamedScenario(file) || /^\s*\{/.test(text)

function scenarioIn(file: File, text: string): Promise<ScenarioParseResult> {
  return isScenarioFile(file, text) ? readScenario(text) : readText(file.name, text)
}

/** Creates a scenario with the text as its input, in the lab that processes text. */
async function readText(name: string, text: string): Promise<ScenarioParseResult> {
  const lab = (await listLabs(LABS)).find(({ readsText }) => readsText)
  if (lab === undefined) return readScenario(text)
  const [views] = await Promise.all([loadLabViews(lab), loadProtocol(lab.id)])
  const { scenario: current, source } = useSession.getState().opened ?? {}
  const isBuiltIn = source?.builtIn !== undefined
  const made = views.createTextScenario?.(name, text, current?.lab === lab.id ? current : undefined, isBuiltIn)
  return made === undefined ? readScenario(text) : validateScenario(made, scenarioFormats)
}

/** Downloads the scenario of the current branch, including the user's actions. Opening the file reproduces the run. */
export function exportScenario(): void {
  const { opened } = useSession.getState()
  if (opened === undefined) return
  const { scenario } = opened.tree.branch(opened.branch)
  downloadFile(fileName(scenario.title), 'application/json', serializeScenario(scenario))
}

/** Turns a title into a file name. For example, "Join: 50 through 15" becomes `join-50-through-15.json`. */
export function fileName(title: string, ending = 'json'): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? []
  const slug = Array.from(words.join('-')).slice(0, 60).join('').replace(/-$/, '')
  return `${slug === '' ? 'scenario' : slug}.${ending}`
}
