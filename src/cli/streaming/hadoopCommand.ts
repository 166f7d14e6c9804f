import { basename } from 'node:path'
import { findHadoopPropertyId, SUPPORTED_HADOOP_PROPERTIES } from './hadoopProperties.ts'
import type { StreamingJob } from './streamingJob.ts'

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

/** Returns the `hadoop jar` command that runs the same job on a cluster: first the program, then each option. */
export function formatHadoopCommandParts(job: StreamingJob, jar: string | undefined): string[] {
  const files = job.files.map(({ path, name }) => (name === basename(path) ? path : `${path}#${name}`))
  // Hadoop accepts its generic options, -D and -files, only before the Streaming options.
  const options: [flag: string, values: readonly (string | undefined)[]][] = [
    ['-D', listProperties(job)],
    ['-files', files.length > 0 ? [files.join(',')] : []],
    ['-input', job.inputs],
    ['-output', [job.output]],
    // Without a mapper, Hadoop would use byte offsets as keys.
    ['-mapper', [job.mapper?.text ?? 'cat']],
    ['-combiner', [job.combiner?.text]],
    ['-reducer', [job.reducer?.text]],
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
