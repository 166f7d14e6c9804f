import { basename, normalize, resolve, sep } from 'node:path'
import { invocationFolder } from '../installation.ts'
import { findHadoopPropertyId, SUPPORTED_HADOOP_PROPERTIES } from './hadoopProperties.ts'
import { findShippedFile } from './run/workspace.ts'
import type { ShippedFile, StreamingCommand, StreamingJob } from './streamingJob.ts'

/** The shell expands the variable and the version number, so this path is not quoted. */
const DEFAULT_STREAMING_JAR = '"$HADOOP_HOME"/share/hadoop/tools/lib/hadoop-streaming-*.jar'

// Hadoop needs full class names, and Streaming accepts only partitioners of the older API.
const PARTITIONER_CLASS = 'org.apache.hadoop.mapred.lib.KeyFieldBasedPartitioner'
const COMPARATOR_CLASS = 'org.apache.hadoop.mapreduce.lib.partition.KeyFieldBasedComparator'

/** Quotes a word for a POSIX shell, if necessary. */
function quoteShellWord(word: string): string {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word
  if (word.includes("'") && !/["$`\\!]/.test(word)) return `"${word}"`
  return `'${word.replaceAll("'", "'\\''")}'`
}

/** Returns each property once, under its current name. Flags set the partitioner and the number of reduce tasks. */
function listProperties({ properties }: StreamingJob): string[] {
  return Object.entries(properties).flatMap(([name, value]) => {
    const id = findHadoopPropertyId(name)
    if (id === 'reducers' || id === 'partitionerClass') return []
    if (id !== undefined && name !== SUPPORTED_HADOOP_PROPERTIES[id][0]) return []
    return `${name}=${id === 'comparatorClass' ? COMPARATOR_CLASS : value}`
  })
}

function withUnshippedFiles(shipped: readonly ShippedFile[], paths: readonly string[]): ShippedFile[] {
  const files = [...shipped]
  for (const path of paths) {
    if (files.some((file) => normalize(file.path) === path)) continue
    const isNameTaken = files.some(({ name }) => name === basename(path))
    files.push({ path, name: isNameTaken ? path.replace(/[/\\]/g, '_') : basename(path) })
  }
  return files
}

/** Hadoop makes each path of `-files` absolute, joins the paths with commas, and parses them as URIs. */
const INVALID_IN_FILE_URI = /[\s"#%,<>?[\\\]^`{|}]/

/** Warns about the files that the printed command cannot ship. Neither a relative path nor `%20` would help. */
export function describeFilesThatHadoopRefuses(job: StreamingJob, unshippedPaths: readonly string[]): string[] {
  const warnings = withUnshippedFiles(job.files, unshippedPaths).flatMap(({ path, name }) => {
    const parts = [...resolve(invocationFolder(), path).split(sep), name]
    return parts.flatMap((part, i) => {
      const [character] = INVALID_IN_FILE_URI.exec(part) ?? []
      if (character === undefined) return []
      const advice =
        i < parts.length - 2 ? 'Rename this folder, or copy the files to another folder.' : 'Choose another name.'
      return `Hadoop will refuse the command below, because -files takes URIs, and the name "${part}" contains ${character === ' ' ? 'a space' : `the character ${character}`}. ${advice}`
    })
  })
  return [...new Set(warnings)]
}

/** Replaces paths such as `src/mapper.py`, because a task on a cluster finds each file in its working directory. */
function withTaskFileNames(command: StreamingCommand | undefined, files: readonly ShippedFile[]): string | undefined {
  return command?.text.replace(/[^\s;|&<=()'"]*[/\\][^\s;|&<=()'"]*/g, (word) => {
    const file = findShippedFile(files, word, invocationFolder())
    return file === undefined || normalize(word) === file.name ? word : `./${file.name}`
  })
}

/**
 * Returns the `hadoop jar` command that runs the same job on a cluster: first the program, then each option. The
 * command also ships `unshippedPaths`, the local files that the job used without `-files`.
 */
export function formatHadoopCommandParts(
  job: StreamingJob,
  jar: string | undefined,
  unshippedPaths: readonly string[],
): string[] {
  const shipped = withUnshippedFiles(job.files, unshippedPaths)
  const files = shipped.map(({ path, name }) => (name === basename(path) ? path : `${path}#${name}`))
  // Hadoop accepts its generic options, -D and -files, only before the Streaming options.
  const options: [flag: string, values: readonly (string | undefined)[]][] = [
    ['-D', listProperties(job)],
    ['-files', files.length > 0 ? [files.join(',')] : []],
    ['-input', job.inputs],
    ['-output', [job.output]],
    // Without a mapper, Hadoop would use byte offsets as keys.
    ['-mapper', [withTaskFileNames(job.mapper, shipped) ?? 'cat']],
    ['-combiner', [withTaskFileNames(job.combiner, shipped)]],
    ['-reducer', [withTaskFileNames(job.reducer, shipped)]],
    ['-partitioner', [job.partitioner && PARTITIONER_CLASS]],
    ['-numReduceTasks', [String(job.reducers)]],
    ['-cmdenv', Object.entries(job.environment).map(([name, value]) => `${name}=${value}`)],
  ]
  return [
    `hadoop jar ${jar === undefined ? DEFAULT_STREAMING_JAR : quoteShellWord(jar)}`,
    ...options.flatMap(([flag, values]) =>
      values.flatMap((value) => (value === undefined ? [] : `${flag} ${quoteShellWord(value)}`)),
    ),
  ]
}
