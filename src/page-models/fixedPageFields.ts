import { haveSameJsonText } from '../engine/text/canonical.ts'

/** Reads the values of a URL state that a task has no control for, by their names in a sentence. */
type FixedFieldsReader = (urlState: string) => Promise<Readonly<Record<string, unknown>>>

/** Only a page's components know which controls a task hides. A value that is not listed here is accepted. */
const FIXED_FIELDS_READERS: Readonly<Record<string, FixedFieldsReader>> = {
  async 'chord/directory'(urlState) {
    return { section: (await import('./chord/directory/directoryState.ts')).directoryPageUrlCodec.read(urlState).part }
  },
  async 'mesos/design'(urlState) {
    return { figure: (await import('./mesos/design/urlState.ts')).mesosDesignUrlCodec.read(urlState).figure }
  },
  async 'mapreduce/exercise'(urlState) {
    const { wordCountExerciseUrlCodec } = await import('./mapreduce/word-count-exercise/wordCountExercise.ts')
    return { 'handling of case and punctuation': wordCountExerciseUrlCodec.read(urlState).words }
  },
  async 'mapreduce/hdfs-disks'(urlState) {
    return { 'number of days': (await import('./hdfs/diskFailures.ts')).diskFailuresUrlCodec.read(urlState).days }
  },
}

/**
 * Names a value that the URL state `at` changes, although the task has no control for it. A value that the sample
 * solution changes is always offered.
 */
export async function findChangedFixedPageField(
  page: string,
  { start, solution = start, at }: { readonly start: string; readonly solution?: string; readonly at: string },
): Promise<string | undefined> {
  const read = FIXED_FIELDS_READERS[page]
  if (read === undefined) return undefined
  const [before, solved, after] = await Promise.all([read(start), read(solution), read(at)])
  return Object.keys(before).find(
    (name) => haveSameJsonText(before[name], solved[name]) && !haveSameJsonText(before[name], after[name]),
  )
}
