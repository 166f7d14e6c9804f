import { basename, resolve, sep } from 'node:path'
import { distinctItems } from '../../engine/text/collections.ts'
import {
  formatHadoopOption,
  formatHadoopOptions,
  quoteShellWord,
} from '../../protocols/mapreduce/streaming/hadoopOptions.ts'
import type {
  FileShippedToTasks,
  StreamingCommand,
  StreamingJob,
} from '../../protocols/mapreduce/streaming/streamingJob.ts'
import { getUserWorkingDirectory } from '../installation.ts'
import { withForwardSlashes } from '../platform.ts'
import { findShippedFileByCommandPath, normalizeTaskPath } from './run/workspace.ts'

/** This path is printed without further quoting, because the shell must expand `$HADOOP_HOME` and the `*`. */
const DEFAULT_STREAMING_JAR = '"$HADOOP_HOME"/share/hadoop/tools/lib/hadoop-streaming-*.jar'

function withUnshippedFiles(shipped: readonly FileShippedToTasks[], paths: readonly string[]): FileShippedToTasks[] {
  const files = [...shipped]
  for (const path of paths) {
    if (files.some((file) => normalizeTaskPath(file.path) === path)) continue
    const isNameTaken = files.some(({ name }) => name === basename(path))
    files.push({ path, name: isNameTaken ? path.replace(/[/\\]/g, '_') : basename(path) })
  }
  return files
}

/**
 * The characters that a path in `-files` must not contain. Hadoop makes each path absolute, joins the paths with
 * commas, and parses them as URIs.
 */
const INVALID_IN_FILE_URI = /[\s"#%,<>?[\\\]^`{|}]/

/**
 * Returns warnings about the files that Hadoop cannot copy to a cluster, because their paths contain a character such
 * as a space. Hadoop also refuses such a path if it is relative or escaped with `%20`.
 */
export function describeFilesThatHadoopRefuses(job: StreamingJob, unshippedPaths: readonly string[]): string[] {
  const warnings = withUnshippedFiles(job.files, unshippedPaths).flatMap(({ path, name }) => {
    const parts = [...resolve(getUserWorkingDirectory(), path).split(sep), name]
    return parts.flatMap((part, i) => {
      const [character] = INVALID_IN_FILE_URI.exec(part) ?? []
      if (character === undefined) return []
      const advice =
        i < parts.length - 2 ? 'Rename this folder, or copy the files to another folder.' : 'Choose another name.'
      return `Hadoop will refuse the command below, because -files takes URIs, and the name "${part}" contains ${character === ' ' ? 'a space' : `the character ${character}`}. ${advice}`
    })
  })
  return distinctItems(warnings)
}

/**
 * Replaces paths in a command, such as `src/mapper.py`, with plain file names. On a cluster, a task finds each file
 * directly in its working directory.
 */
function withTaskFileNames(command: StreamingCommand, files: readonly FileShippedToTasks[]): string {
  return command.text.replace(/[^\s;|&<=()'"]*[/\\][^\s;|&<=()'"]*/g, (word) => {
    const file = findShippedFileByCommandPath(files, word, getUserWorkingDirectory())
    if (file === undefined) return word
    return normalizeTaskPath(word) === file.name ? withForwardSlashes(word) : `./${file.name}`
  })
}

/**
 * Returns the parts of the `hadoop jar` command that runs the same job on a cluster: first the program, then each
 * option. `unshippedPaths` are local files that the job used although the user did not list them. The command adds them
 * to `-files`, so that Hadoop copies them to the cluster.
 */
export function formatHadoopCommandParts(
  job: StreamingJob,
  jar: string | undefined,
  unshippedPaths: readonly string[],
): string[] {
  const shipped = withUnshippedFiles(job.files, unshippedPaths)
  const files = shipped.map(({ path, name }) => (name === basename(path) ? path : `${path}#${name}`))
  const locations = [
    ...formatHadoopOption('-files', ...(files.length > 0 ? [files.join(',')] : [])),
    ...formatHadoopOption('-input', ...job.inputs),
    ...formatHadoopOption('-output', job.output),
  ]
  return [
    `hadoop jar ${jar === undefined ? DEFAULT_STREAMING_JAR : quoteShellWord(jar)}`,
    ...formatHadoopOptions(job, locations, (command) => withTaskFileNames(command, shipped)),
  ]
}
