import {
  filesOfPythonJob,
  type PythonJob,
  type PythonJobFile,
  type PythonProgram,
} from '../../../protocols/mapreduce/recorded/schema.ts'
import { linesOfPythonCode } from '../../../protocols/python/python2.ts'

const codeOf = (text: string): string => linesOfPythonCode(text).join('\n')

export const readsStandardInput = (text: string): boolean => /\b(stdin|fileinput|input ?\()/.test(text)

const importsModule = (code: string, modules: string): boolean =>
  new RegExp(`^[ \\t]*(from +|import +([\\w.]+ *, *)*)(${modules})\\b`, 'm').test(code)

/** Returns the style of a program that holds a whole job, or undefined for any other Python code. */
export function recognizeProgramStyle(text: string): 'mrjob' | 'MapReduce.py' | undefined {
  const code = codeOf(text)
  if (importsModule(code, 'mrjob') && /^[ \t]*class \w+ *\(/m.test(code)) return 'mrjob'
  return importsModule(code, 'MapReduce') && /\.execute\(/.test(code) ? 'MapReduce.py' : undefined
}

const FRAMEWORKS = {
  dumbo: 'Dumbo',
  pydoop: 'Pydoop',
  hadoopy: 'Hadoopy',
  luigi: 'Luigi',
  apache_beam: 'Apache Beam',
  disco: 'Disco',
  mincemeat: 'mincemeat.py',
  dask: 'Dask',
  pyflink: 'Flink',
} as const

/** Whether the code belongs to a framework, so that it is no Streaming script, whatever its file is called. */
export const isFrameworkCode = (text: string): boolean =>
  importsModule(codeOf(text), [...Object.keys(FRAMEWORKS), 'mrjob'].join('|')) || /\bemit_intermediate\b/.test(text)

const SUPPORTED_STYLES =
  'The page runs Hadoop Streaming scripts, mrjob jobs, jobs that import MapReduce.py, and PySpark programs.'

/** Says what a Python file looks like if it is neither a mapper nor a whole job, and what the user can do. */
export function describeUnplacedFile({ name, text }: PythonJobFile): string {
  const code = codeOf(text)
  if (recognizeProgramStyle(text) !== undefined) return `${name} looks like a separate job. Run one job at a time.`
  if (code.trim() === '') return `${name} contains no code.`
  const [, framework] = Object.entries(FRAMEWORKS).find(([module]) => importsModule(code, module)) ?? []
  if (framework !== undefined)
    return `${name} looks like a program for ${framework}, which the page cannot run. ${SUPPORTED_STYLES}`
  if (/\bdef emit_intermediate\b/.test(code))
    return /\.execute\(.*\bmap/.test(code) && /\.emit_intermediate\(/.test(code)
      ? `${name} contains its own copy of the class MapReduce. Move the class to a file MapReduce.py, and import it.`
      : `${name} looks like the library MapReduce.py. Add the program that imports it, and the input file.`
  if (/\.emit_intermediate\(/.test(code))
    return `${name} looks like a job for MapReduce.py, but it must import MapReduce and call execute().`
  if (importsModule(code, 'mrjob'))
    return `${name} imports mrjob, but defines no job. Add the file with your subclass of MRJob.`
  if (readsStandardInput(code))
    return `${name} reads standard input, so it looks like a Streaming script. Its name must contain “map”, “comb” or “reduc” to give its role.`
  if (importsModule(code, 'pandas|polars'))
    return `${name} looks like a DataFrame script for one computer, not like a MapReduce job. ${SUPPORTED_STYLES}`
  if (/\b(open|Path)\(/.test(code))
    return `${name} looks like a script that opens its own files. A mapper reads its input from sys.stdin instead, and prints a key, a tab and a value on each line.`
  if (/^(def|class) /m.test(code) && !/^(?!def |class |import |from |@|\w+ *=)[^\s"')\]}]/m.test(code))
    return `${name} looks like a module: it defines functions or classes, but does not call them. Add a mapper script that reads sys.stdin and calls them.`
  return `${name} looks like an ordinary script: it does not read sys.stdin. ${SUPPORTED_STYLES}`
}

/** Returns the Python helper files whose module name appears in no other file. */
export function findUnusedModules(job: PythonJob | PythonProgram): PythonJobFile[] {
  const files = 'kind' in job ? [job.file, ...job.helpers] : filesOfPythonJob(job)
  const isUsed = (helper: PythonJobFile) =>
    files.some((file) => file !== helper && file.text.includes(helper.name.slice(0, -'.py'.length)))
  return job.helpers.filter((helper) => helper.name.endsWith('.py') && !isUsed(helper))
}

export const describeUnusedModules = (job: PythonJob | PythonProgram): string[] =>
  findUnusedModules(job).map((helper) => `The job does not use ${helper.name}. ${describeUnplacedFile(helper)}`)

/** Returns why a dropped program does not run at once. Without its argument, an option's file would become input. */
export function explainWaitForArguments({ file, arguments: given }: PythonProgram): string | undefined {
  if (given !== '' || !file.text.includes('add_file_arg')) return undefined
  const declarations = file.text.matchAll(/^[^#\n]*?add_(?:file|passthru)_arg\(\s*(?:['"]-\w['"],\s*)?['"](-[\w-]+)/gm)
  const names = Array.from(declarations, ([, name]) => name).join(', ')
  return `This program has a file option, so it waits for your arguments. Enter them, then run the job.${names && ` The program’s options: ${names}.`}`
}
