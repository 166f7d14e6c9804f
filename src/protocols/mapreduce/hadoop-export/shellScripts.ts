import type { MapReduceConfig } from '../config.ts'
import { inputSplitRanges } from '../data/inputSplits.ts'
import { readRecordsOfSplit } from '../data/recordReader.ts'
import { inputModeOfMapFunction } from '../settings.ts'
import type { JobInputFile } from '../state.ts'

/** Quotes text so that the shell reads it as one literal word. */
const quote = (text: string) => `'${text.replaceAll("'", String.raw`'\''`)}'`

const FIND_FOLDER = 'here=$(CDPATH= cd -- "$(dirname -- "$0")" && pwd)'

/**
 * Returns one shell command for each map task that the simulator runs on this file. The same input splits are needed,
 * because a combiner's result can depend on them. The last command reads to the end of the file, so no line is missed
 * if the user adds lines.
 */
function mapCommands({ name, data }: JobInputFile, config: MapReduceConfig): string[] {
  const command = `map_task "$here"/${quote(`input/${name}`)}`
  const lineCounts = inputSplitRanges(data.length, config.split_bytes ?? config.block_bytes)
    .map(
      (range) =>
        readRecordsOfSplit(
          { ...range, fileBytes: data.length },
          data.slice(range.offset),
          inputModeOfMapFunction(config),
        ).length,
    )
    .filter((count) => count > 0)
  if (lineCounts.length <= 1) return [command]
  let next = 1
  return lineCounts.map((count, i) => {
    const first = next
    next += count
    return i === lineCounts.length - 1 ? `${command} ${first}` : `${command} ${first} ${next - 1}`
  })
}

/**
 * Returns a shell script that runs the job on one machine. Its stages use temporary files instead of pipes, because a
 * POSIX shell notices only the failure of the last command in a pipe.
 */
export function localPipelineScript(config: MapReduceConfig, inputs: readonly JobInputFile[]): string {
  const { combiner, reducers } = config
  const mapper = 'mapreduce_map_input_file=$1 node "$here/mapper.cjs" $2 $3 < "$1"'
  const mapStages = combiner
    ? [
        `${mapper} > "$work/mapped"`,
        'sort_by_key < "$work/mapped" > "$work/sorted"',
        'node "$here/combiner.cjs" < "$work/sorted" >> "$work/pairs"',
      ]
    : [`${mapper} >> "$work/pairs"`]
  const reduceStages =
    reducers === 1
      ? 'node "$here/reducer.cjs" < "$work/sorted" > "$work/output"'
      : `for reducer in ${Array.from({ length: reducers }, (_, i) => i).join(' ')}; do
  node "$here/partitioner.cjs" "$reducer" < "$work/sorted" > "$work/partition"
  node "$here/reducer.cjs" < "$work/partition" >> "$work/output"
done`
  return String.raw`#!/bin/sh
# Runs the job on this machine. If a stage fails, the script fails and prints no output.
# Usage: sh pipe.sh [FILE...]
set -e
${FIND_FOLDER}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM PIPE

# The shuffle: a stable sort by the bytes of the key.
sort_by_key() {
  LC_ALL=C sort -s -t "$(printf '\t')" -k 1,1
}

# Usage: map_task FILE [FIRST_LINE [LAST_LINE]]
map_task() {
  ${mapStages.join('\n  ')}
}

if [ $# -eq 0 ]; then
  ${inputs.flatMap((input) => mapCommands(input, config)).join('\n  ')}
else
  for file in "$@"; do map_task "$file"; done
fi

sort_by_key < "$work/pairs" > "$work/sorted"
${reduceStages}
cat "$work/output"
`
}

/** A name that needs no escaping in a shell, an HDFS path or a Hadoop property. */
function jobNameOf(title: string): string {
  const words = title.toLowerCase().match(/[a-z0-9]+/g) ?? ['job']
  return words.join('-').slice(0, 40)
}

/** @param taskFiles the files that Hadoop copies to every task. */
export function hadoopStreamingScript(
  title: string,
  { combiner, reducers }: MapReduceConfig,
  inputs: readonly JobInputFile[],
  taskFiles: readonly string[],
): string {
  const name = jobNameOf(title)
  const options = [
    `-D mapreduce.job.name=${name}`,
    `-D mapreduce.job.reduces=${reducers}`,
    `-files ${taskFiles.join(',')}`,
    '-input "$folder/input"',
    '-output "$folder/output"',
    "-mapper 'node mapper.cjs'",
    ...(combiner ? ["-combiner 'node combiner.cjs'"] : []),
    "-reducer 'node reducer.cjs'",
  ]
  return `#!/bin/sh
# Runs the job on a Hadoop cluster whose nodes have Node.js.
# Usage: sh hadoop.sh [FILE...]
set -e
${FIND_FOLDER}
if [ $# -eq 0 ]; then
  cd "$here"
  set -- ${inputs.map((input) => quote(`input/${input.name}`)).join(' ')}
fi

# Each run has a new folder in HDFS, so it never reads the input of another job.
folder=clusterscope/${name}-$(date +%Y%m%d-%H%M%S)-$$
hdfs dfs -mkdir -p clusterscope
hdfs dfs -mkdir "$folder" "$folder/input"
hdfs dfs -put "$@" "$folder/input"

cd "$here"
hadoop jar "$HADOOP_HOME"/share/hadoop/tools/lib/hadoop-streaming-*.jar \\
  ${options.join(' \\\n  ')} >&2
echo "The output is in the HDFS folder $folder/output." >&2
hdfs dfs -cat "$folder/output/part-*"
`
}
