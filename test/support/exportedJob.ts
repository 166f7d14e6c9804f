import { spawnSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { inject } from 'vitest'
import { simulate } from '../../src/engine/run/simulation.ts'
import type { Scenario } from '../../src/engine/scenario/scenario.ts'
import { narratedMapReduceProtocol } from '../../src/narration/mapreduce/protocol.ts'
import { createHadoopStreamingFiles } from '../../src/protocols/mapreduce/hadoop-export/bundle.ts'
import type { HadoopStreamingFiles } from '../../src/protocols/mapreduce/hadoop-export/exportedJobs.ts'

/** A folder into which jobs are exported. */
export interface JobFolder {
  write(path: string, content: string | Buffer): void
  unpack(scenario: Scenario): void
  /** Runs a shell command in the folder. Programs in its `bin/` come first on the path. */
  run(command: string): { readonly status: number | null; readonly stdout: string; readonly stderr: string }
}

/** Exports a job to a temporary folder, whose name needs quoting in a shell. */
export function withExportedFiles<T>(files: HadoopStreamingFiles, action: (folder: JobFolder) => T): T {
  const root = mkdtempSync(join(tmpdir(), 'exported job $x '))
  const PATH = [join(root, 'bin'), dirname(process.execPath), process.env.PATH].join(':')
  const folder: JobFolder = {
    write(path, content) {
      mkdirSync(dirname(join(root, path)), { recursive: true })
      writeFileSync(join(root, path), content, { mode: 0o755 })
    },
    unpack: (job) => writeAll(createHadoopStreamingFiles(job)),
    run: (command) =>
      spawnSync('sh', ['-c', command], {
        cwd: root,
        env: { PATH, HADOOP_HOME: root, NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE },
        encoding: 'utf8',
        maxBuffer: 2 ** 26,
      }),
  }
  function writeAll({ texts, input }: HadoopStreamingFiles): void {
    for (const [path, text] of Object.entries(texts)) folder.write(path, text)
    for (const [path, data] of Object.entries(input)) folder.write(path, Buffer.from(data, 'latin1'))
  }
  try {
    writeAll(files)
    return action(folder)
  } finally {
    rmSync(root, { recursive: true })
  }
}

export const withExportedJob = <T>(scenario: Scenario, action: (folder: JobFolder) => T): T =>
  withExportedFiles(createHadoopStreamingFiles(scenario), action)

/** The folder that stands for the user's home folder in HDFS. Without HDFS, Hadoop uses the current folder. */
const FIND_HDFS_HOME = 'if [ -n "$WITHOUT_HDFS" ]; then home=$PWD; else home=$(dirname "$0")/../dfs; fi'

const HDFS_STAND_IN = `#!/bin/sh
${FIND_HDFS_HOME}
command=$2; shift 2
case $command in
  -mkdir) mkdir -p "$home" && cd "$home" && mkdir "$@" ;;
  -put) for last; do :; done; while [ $# -gt 1 ]; do cp -RL "$1" "$home/$last"; shift; done ;;
  -cat) cd "$home" && cat $1 ;;
esac`

/**
 * Provides the commands `hdfs` and `hadoop`. `hadoop jar JAR …` passes its flags to `clusterscope streaming`, and
 * changes only the HDFS paths to local paths. Like Hadoop 3.4.2, it refuses `-files` unless each absolute path is a URI.
 */
export function installHadoopStandIn({ write }: JobFolder): void {
  write('bin/hdfs', HDFS_STAND_IN)
  write(
    'bin/hadoop',
    `#!/bin/sh
${FIND_HDFS_HOME}
shift 2
for word; do
  shift
  if [ "$flag" = -files ]; then
    for file in $(echo "$word" | tr ' ,' '%\\n'); do
      case $file in /*) ;; *) file=$PWD/$file ;; esac
      case $file in *[' %']*) echo "Argument must be a valid URI: $file" >&2; exit 1 ;; esac
    done
  fi
  case $flag in -input | -output) word=$home/$word ;; esac
  set -- "$@" "$word"
  flag=$word
done
exec node '${inject('cli')}' streaming "$@"`,
  )
}

export const runPipe = (scenario: Scenario) => withExportedJob(scenario, ({ run }) => run('sh pipe.sh'))

/** The output files of a simulated job, concatenated; undefined if the job fails. */
export function simulatedOutput(scenario: Scenario): string | undefined {
  const { status, output } = simulate(narratedMapReduceProtocol, scenario) as unknown as {
    status: string
    output: { pairs: [string, string | number][] }[]
  }
  if (status !== 'done') return undefined
  return output.flatMap(({ pairs }) => pairs.map(([key, value]) => `${key}\t${value}\n`)).join('')
}
