import type { TaskKeyStep } from '../engine/lecture/lectureKeyStep.ts'
import { haveSameJsonText } from '../engine/text/canonical.ts'
import { findOwnValuesPage, type OwnValuesPage } from '../problems/ownValuesPages.ts'
import { PAGE_URL_PARSER_LOADERS } from './pageUrlCodecs.ts'

/** Reads the values of a URL state that the task on this screen has no control for, by their names in a sentence. */
type FixedFieldsReader = (urlState: string, screen: TaskKeyStep) => Promise<Readonly<Record<string, unknown>>>

/** The pages that hide controls during a task. Every other page has a control for each value of its URL state. */
const FIXED_FIELDS_READERS: Readonly<Record<string, FixedFieldsReader>> = {
  async 'chord/directory'(urlState, { show = {} }) {
    const { directoryPageUrlCodec, DIRECTORY_PAGE_EXAMPLE_KEY } = await import('./chord/directory/directoryState.ts')
    const { generateExampleKeys } = await import('./chord/directory/keyPlacement.ts')
    const { part, keys: placement } = directoryPageUrlCodec.read(urlState)
    if (!show.load) return { section: part }
    const { keys, seed, key } = placement
    // The page replaces a selected key that it does not store.
    const selected = generateExampleKeys(keys, seed).includes(key) ? key : DIRECTORY_PAGE_EXAMPLE_KEY
    const isAlone = show.modulo === false || show.ring === false
    return { section: part, 'number of keys': keys, seed, ...(isAlone && { 'selected key': selected }) }
  },
  async 'chord/exercise'(urlState, { at }) {
    const [rule, startRule] = [urlState, at].map((text) => new URLSearchParams(text).get('rule'))
    return { 'routing to “only successors”': rule === 'successor' && startRule !== 'successor' }
  },
  async 'mesos/design'(urlState, { show = {} }) {
    const { mesosDesignUrlCodec } = await import('./mesos/design/urlState.ts')
    const { readFixedDesignValues } = await import('./mesos/design/figureControls.ts')
    return readFixedDesignValues(mesosDesignUrlCodec.read(urlState), show)
  },
  async 'mapreduce/exercise'(urlState, { at }) {
    const { loadOwnValuesForm } = await import('../problems/ownValuesForm.ts')
    const { codec } = await loadOwnValuesForm(findOwnValuesPage('mapreduce/exercise') as OwnValuesPage)
    const [{ question, typed }, start] = [codec.read(urlState), codec.read(at).typed]
    // If the task leaves `words` open, it follows the splits that the student types.
    const words = start.words === undefined ? typed.words === 'asTheyStand' : (typed.words ?? start.words)
    return {
      question,
      'handling of case and punctuation': words,
      'range boundaries': typed.boundaries ?? '',
      // A task offers the other two partitioners, so a student can leave this one, but cannot choose it.
      'partitioner to “Hadoop Text hash”': typed.partitioner === 'text' && start.partitioner !== 'text',
    }
  },
  async 'mapreduce/hdfs-disks'(urlState, { at, task }) {
    const { diskFailuresUrlCodec } = await import('./hdfs/diskFailures.ts')
    const { days, run } = diskFailuresUrlCodec.read(urlState)
    // The students' page hides these controls if a goal asks for the age at which the task starts.
    const daysInGoal = task.goals?.flatMap(({ check }) => check).find(({ path }) => path === 'days')?.equals
    return daysInGoal === diskFailuresUrlCodec.read(at).days ? { 'number of days': days, 'random run': run } : {}
  },
  async 'mapreduce/hdfs-standby'(urlState, { at, show = {} }) {
    const { standbyUrlCodec } = await import('./hdfs/standby.ts')
    const { log, reports, edit } = standbyUrlCodec.read(urlState)
    return {
      // Every control completes the last edit.
      'progress of the last edit': edit === 'done' ? standbyUrlCodec.read(at).edit : edit,
      ...(show.controls === false && { 'inputs of the standby': [log, reports] }),
    }
  },
}

/**
 * Returns the reason why the controls of a task on a page cannot lead to the URL state `at`, or undefined if they can.
 * A value that the sample solution changes is always offered.
 */
export async function explainWhyPageStateIsNotOffered(
  page: string,
  screen: TaskKeyStep,
  at: string,
): Promise<string | undefined> {
  const [start, solution] = [screen.at, screen.task.solution?.at ?? screen.at]
  const parser = await PAGE_URL_PARSER_LOADERS[page]?.()
  // The page would replace an invalid value with its default, which may happen to meet the goals.
  const teachersErrors = [start, solution].flatMap((state) => parser?.parse(state).errors ?? [])
  const error = parser?.parse(at).errors.find((one) => !teachersErrors.includes(one))
  if (error) return `The answer has a value that this task does not offer. ${error}`
  const read = FIXED_FIELDS_READERS[page]
  if (read === undefined) return undefined
  const [before, solved, after] = await Promise.all([read(start, screen), read(solution, screen), read(at, screen)])
  const field = Object.keys(before).find(
    (name) => haveSameJsonText(before[name], solved[name]) && !haveSameJsonText(before[name], after[name]),
  )
  return field && `The answer changes the ${field}, which this task does not offer.`
}
