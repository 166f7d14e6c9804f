import { formatErrorLines } from '../../engine/scenario/createExpectedGotError.ts'
import { MAX_SCENARIO_CHARACTERS, type ScenarioParseResult, serializeScenario } from '../../engine/scenario/parse.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { namesOfItems } from '../../engine/text/collections.ts'
import { thrownErrorMessage } from '../../engine/text/errorMessage.ts'
import type { LabPageEntry } from '../../labs/lab.ts'
import { LABS } from '../../labs/registry.ts'
import { findFileKind } from '../../loading/fileKind.ts'
import { isPdfFile, isPresentationFile, isZipFileName } from '../../loading/fileNames.ts'
import { decodePdfs, type LectureBundle } from '../../loading/lectureBundle.ts'
import type { PreparedScenario } from '../../loading/prepareScenario.ts'
import { readScenario, readScenarioDocument } from '../../loading/readScenario.ts'
import { loadProtocol } from '../../narration/registry.ts'
import { readStartOfTextFile, readTextFile } from '../../store/loading/readTextFile.ts'
import { prepareScenarioInBrowser } from '../../store/loading/scenarioFiles.ts'
import { NOTICE_UNTIL_PAGE_CHANGES, showErrorNotice, showInfoNotice, useNotices } from '../../store/notices.ts'
import { stopPlayback } from '../../store/player/player.ts'
import { showRunInDefaultSteppingMode } from '../../store/player/steppingMode.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import { isRunPageOpen, mainView } from '../../store/view.ts'
import { importProgress } from '../progress/progressFile.ts'
import { loadLabsWithContents, loadLabViews } from '../shell/labLoaders.ts'
import { readHtmlFile } from '../standalone/readHtmlFile.ts'
import { showConversionNotices } from './conversionNotices.ts'
import { openLabPage } from './links.ts'
import { navigateToPath } from './openPath.ts'
import { openScenario, showScenarioWarnings } from './openScenario.ts'

/**
 * The size limit for any opened file. It is high because a history of reads and writes can be large. Scenario files
 * have their own limit.
 */
const MAX_FILE_BYTES = 64_000_000
/** An HTML file holds the app, and a lecture's PDFs in Base64. */
const MAX_HTML_BYTES = 160_000_000

/** Opens `file` and tells the user that the `others` were ignored. Only a Python job consists of several files. */
export async function openFile(file: File, others: readonly File[], isCurrent: () => boolean): Promise<void> {
  // Dismiss the errors about the previous file.
  useNotices.getState().clearPageNotices()
  if ((await Promise.all([file, ...others].map(isPysparkProgram))).includes(true)) {
    const { openPysparkProgram } = await import('./openPysparkProgram.ts')
    return isCurrent() ? openPysparkProgram([file, ...others]) : undefined
  }
  const showError = (lines: readonly string[]) =>
    void showErrorNotice(`Could not open ${file.name}`, lines, NOTICE_UNTIL_PAGE_CHANGES)
  if ([file, ...others].some(({ name }) => /\.py$/i.test(name))) {
    const loaded = await import('./openPythonJob.ts').catch(() => undefined)
    if (loaded === undefined) return showError(['Check your connection, then try again.'])
    return isCurrent() ? loaded.openPythonJob([file, ...others]) : undefined
  }
  const files = [file, ...others]
  const isSlideFile = (one: File) => isPdfFile(one) || isPresentationFile(one)
  // Safari unpacks a downloaded zip file, so a lecture may come as its JSON file and its PDFs.
  const lectureFile = isZipFileName(file)
    ? file
    : files.some(isPdfFile) && files.find(({ name }) => /\.json$/i.test(name))
  if (lectureFile) {
    let used: readonly string[] = []
    const read: LectureReader = async ({ readLectureFiles }) => {
      const bundle = await readLectureFiles(lectureFile, files)
      used = [...bundle.pdfs.keys()].filter((name) => bundle.text.includes(name))
      return bundle
    }
    if (!(await openLecture(lectureFile, read, isCurrent))) return
    return reportIgnoredFiles(
      lectureFile,
      files.filter((one) => one !== lectureFile && !used.includes(one.name)),
    )
  }
  if (files.every(isSlideFile)) {
    const loaded = await import('../lecture/editor/importPdf.tsx').catch(() => undefined)
    if (loaded === undefined) return showError(['Check your connection, then try again.'])
    return isCurrent() ? loaded.importPdfs(files) : undefined
  }
  if (isSlideFile(file)) return showError(['Drop slides without other kinds of files.'])
  const isHtml = /\.html?$/i.test(file.name)
  // The code below reports a file that cannot be read.
  const content = isHtml ? readHtmlFile(await readTextFile(file, MAX_HTML_BYTES).catch(() => '')) : undefined
  if (content !== undefined) {
    if ('refusal' in content) return showError([content.refusal])
    if ('path' in content) return isCurrent() ? navigateToPath(content.path) : undefined
    const { json: text, pdfs } = content
    if (pdfs)
      return void (await openLecture(file, async () => ({ text, pdfs: decodePdfs(JSON.parse(pdfs)) }), isCurrent))
    return openFile(new File([text], file.name, { type: 'application/json' }), others, isCurrent)
  }
  let text: string
  let parsed: ScenarioParseResult | PageRoute
  try {
    const route = await findPageForFile(file)
    if (route !== undefined) return isCurrent() ? openLabPage(route.lab, route.page, route.rest) : undefined
    text = await readTextFile(file, MAX_FILE_BYTES)
  } catch (error) {
    return showError([
      (error as Error).message,
      'Choose a scenario file (such as join.json), a lecture file, slides as a PDF, a text file, or a history of reads and writes.',
    ])
  }
  const kind = findFileKind(file, text)
  try {
    if (/\.m?js$/i.test(file.name)) {
      const { openProtocolFile } = await import('../../labs/custom/editor/openProtocolFile.ts')
      const errors = isCurrent() ? await openProtocolFile(file.name, text) : []
      return errors.length > 0 ? showError(errors) : undefined
    }
    if (kind === 'progress') {
      const errors = importProgress(text)
      return errors.length > 0 ? showError(errors) : undefined
    }
    if (kind === 'handIn') {
      const errors = await (await import('../assignments/student/openHandIn.ts')).openHandIn(text, isCurrent)
      return errors.length > 0 && isCurrent() ? showError(errors) : undefined
    }
    if (kind === 'lecture') return void (await openLecture(file, async () => ({ text, pdfs: new Map() }), isCurrent))
    const route = kind === 'history' ? await findPage((page) => page.urlStateForHistory?.(file.name, text)) : undefined
    parsed = route ?? (await (kind === 'text' ? createScenarioFromText(file.name, text) : readScenario(text)))
  } catch (error) {
    return showError([
      error instanceof RangeError
        ? error.message
        : 'Could not load the topic for this file. Check your connection, then try again.',
    ])
  }
  if (!isCurrent()) return
  if ('page' in parsed) openLabPage(parsed.lab, parsed.page, parsed.rest)
  else {
    const refuse = async (lines: readonly string[], mayBeCodeError: boolean | undefined) => {
      const openInEditor = mayBeCodeError ? await findEditorForRefusedText(text).catch(() => undefined) : undefined
      if (isCurrent()) await (openInEditor === undefined ? showError(lines) : openInEditor())
    }
    if (!parsed.ok) return refuse(formatErrorLines(parsed.errors), true)
    const prepared = await prepareScenarioInBrowser(parsed.scenario)
    if (!prepared.ok) return refuse(prepared.lines, prepared.isCodeError)
    if (!isCurrent()) return
    const isEdit = kind === 'text' && replaceInput(prepared.scenario)
    if (!isEdit && !(await openStoredScenario(prepared, isCurrent))) return
    await showScenarioWarnings(kind === 'scenario' ? text : undefined)
  }
  reportIgnoredFiles(file, others)
}

function reportIgnoredFiles(file: File, others: readonly File[]): void {
  if (others.length === 0) return
  const skipped = namesOfItems(others).join(', ')
  showInfoNotice(`Opened ${file.name}`, [`You can open only one file at a time. These files were ignored: ${skipped}.`])
}

type LectureReader = (readers: typeof import('../lecture/lectureFiles.ts')) => Promise<LectureBundle>

/** Returns whether the lecture was opened. */
async function openLecture({ name }: File, read: LectureReader, isCurrent: () => boolean): Promise<boolean> {
  const loaded = await Promise.all([
    import('../lecture/lectureFiles.ts'),
    import('../lecture/routing/lectureRoute.ts'),
  ]).catch(() => undefined)
  const errors = loaded
    ? await read(loaded[0])
        .then((bundle) => loaded[1].openLectureFile(bundle, isCurrent))
        .catch((error) => [thrownErrorMessage(error)])
    : ['Check your connection, then try again.']
  if (errors.length > 0 && isCurrent()) showErrorNotice(`Could not open ${name}`, errors, NOTICE_UNTIL_PAGE_CHANGES)
  return errors.length === 0
}

/**
 * Replaces the open scenario with the one created from a dropped text file, if both belong to the same lab. The change
 * counts as an edit, so Undo restores the previous run. Returns whether the scenario was replaced.
 */
function replaceInput(scenario: Scenario): boolean {
  const { opened, edit } = mainSession.getState()
  if (opened?.scenario.lab !== scenario.lab || !isRunPageOpen()) return false
  stopPlayback()
  mainView.getState().followWord(undefined)
  return edit(() => scenario, 0, 'text').length === 0
}

/** Calls `createEditorOpenerForInvalidCode` with the text of a scenario file. Rejects if the text is not JSON. */
async function findEditorForRefusedText(text: string) {
  if (text.length > MAX_SCENARIO_CHARACTERS) return undefined
  const document: unknown = JSON.parse(text)
  return (await import('./refusedCode.ts')).createEditorOpenerForInvalidCode(document)
}

async function isPysparkProgram(file: File): Promise<boolean> {
  if (/\.ipynb$/i.test(file.name)) return true
  const start = /\.py$/i.test(file.name) ? await readStartOfTextFile(file, 20_000).catch(() => '') : ''
  return /\b(from|import) pyspark\b|\bsc\.(textFile|wholeTextFiles|parallelize|range)\(|\bspark\.sparkContext\b/.test(
    start,
  )
}

/** A lab page and its URL state. */
interface PageRoute {
  readonly lab: string
  readonly page: string
  readonly rest: string
}

/** Finds the first lab page for which `urlStateOf` returns a URL state. */
async function findPage(
  urlStateOf: (page: LabPageEntry, lab: string) => Promise<string | undefined> | string | undefined,
): Promise<PageRoute | undefined> {
  for (const lab of await loadLabsWithContents(LABS)) {
    for (const page of lab.pages) {
      const rest = await urlStateOf(page, lab.id)
      if (rest !== undefined) return { lab: lab.id, page: page.id, rest }
    }
  }
  return undefined
}

/** Finds a lab page that reads the file directly. */
function findPageForFile(file: File): Promise<PageRoute | undefined> {
  const { page } = mainView.getState()
  const isShown = (lab: string, id: string) => page?.kind === 'lab' && page.lab === lab && page.id === id
  return findPage(({ id, urlStateForFile }, lab) => urlStateForFile?.(file, isShown(lab, id)))
}

/** Creates a scenario with the text as its input, in the lab that processes text. */
async function createScenarioFromText(name: string, text: string): Promise<ScenarioParseResult> {
  const lab = (await loadLabsWithContents(LABS)).find(({ readsText }) => readsText)
  if (lab === undefined) return readScenario(text)
  const [views] = await Promise.all([loadLabViews(lab), loadProtocol(lab.id)])
  const { scenario: current, source } = getRunOfMainSession() ?? {}
  const isBuiltIn = source?.builtIn !== undefined
  const created = views.createTextScenario?.(name, text, current?.lab === lab.id ? current : undefined, isBuiltIn)
  return created === undefined ? readScenario(text) : readScenarioDocument(created)
}

/** Opens a scenario from a file. Returns whether it was opened. */
async function openStoredScenario(prepared: PreparedScenario, isCurrent: () => boolean): Promise<boolean> {
  const { scenario } = prepared
  let editor: ReturnType<typeof findEditorForRefusedText> | undefined
  const findEditor = () => {
    editor = findEditorForRefusedText(serializeScenario(scenario)).catch(() => undefined)
  }
  if (!(await openScenario(scenario, { builtIn: undefined }, undefined, findEditor))) {
    const openInEditor = await editor
    if (isCurrent()) await openInEditor?.()
    return false
  }
  void showRunInDefaultSteppingMode()
  if (isCurrent()) showConversionNotices(prepared)
  return true
}
