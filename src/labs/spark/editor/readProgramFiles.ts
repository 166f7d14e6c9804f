import { thrownErrorMessage } from '../../../engine/text/errorMessage.ts'
import { SPARK_INPUT_LIMITS } from '../../../protocols/spark/format.ts'
import {
  convertNotebookToProgram,
  isNotebookFileName,
  MAX_NOTEBOOK_BYTES,
} from '../../../protocols/spark/python/notebook.ts'
import { readStartOfTextFile, readTextFile } from '../../../store/loading/readTextFile.ts'
import { type InputFileDraft, isPythonFileName, readChosenInputFiles } from '../../../ui/code-editor/inputFileDrafts.ts'

interface ProgramFiles {
  readonly program?: InputFileDraft
  /** The input, and the modules that the program imports. */
  readonly others: readonly InputFileDraft[]
  /** One message for each file that was not opened. */
  readonly problems: readonly string[]
}

/** The program is the first notebook, or else the Python file that creates the Spark context. */
async function findProgramFile(files: readonly File[]): Promise<File | undefined> {
  const scripts = files.filter(isPythonFileName)
  const texts = await Promise.all(scripts.map((file) => readStartOfTextFile(file, 100_000)))
  return (
    files.find(({ name }) => isNotebookFileName(name)) ??
    scripts.find((_, i) => /Spark(Context|Session)\s*[(.]/.test(texts[i] as string)) ??
    scripts[0]
  )
}

async function readProgram(file: File): Promise<InputFileDraft> {
  const { name } = file
  if (!isNotebookFileName(name)) return { name, text: await readTextFile(file, SPARK_INPUT_LIMITS.bytes) }
  const text = convertNotebookToProgram(name, await readTextFile(file, MAX_NOTEBOOK_BYTES))
  if (text.length <= SPARK_INPUT_LIMITS.bytes) return { name, text }
  throw new Error(`${name} has more than ${SPARK_INPUT_LIMITS.bytes / 1e6} MB of code.`)
}

/** Reads the files that the user has dropped or chosen. If the program cannot be read, no file is. */
export async function readProgramFiles(chosen: readonly File[], isPythonDraft = false): Promise<ProgramFiles> {
  try {
    const file = await findProgramFile(chosen)
    const program = file && (await readProgram(file))
    const rest = chosen.filter((other) => other !== file)
    const ignored = rest.filter(({ name }) => isNotebookFileName(name))
    const others: InputFileDraft[] = []
    const input = rest.filter((other) => !ignored.includes(other))
    const isForPython = isPythonDraft || program !== undefined
    const problems = await readChosenInputFiles(input, SPARK_INPUT_LIMITS.bytes, isForPython, (read) =>
      others.push(read),
    )
    problems.push(...ignored.map(({ name }) => `${name} was not opened, because only one notebook can run at a time.`))
    return { program, others, problems }
  } catch (thrown) {
    return { others: [], problems: [thrownErrorMessage(thrown)] }
  }
}
