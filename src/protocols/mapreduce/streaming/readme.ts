import type { Scenario } from '../../../engine/scenario/scenario.ts'
import type { MapReduceConfig } from '../config.ts'

export function formatExportedJobReadme({ title, config, without = [], instead = {} }: Scenario): string {
  const { combiner, reducers, partitioner } = config as MapReduceConfig
  const hasChangedLines = without.length + Object.keys(instead).length > 0
  const differences = [
    'Hadoop chooses its own splits. The output can differ if a function keeps state between calls.',
    combiner && 'Hadoop may run the combiner any number of times. A correct combiner does not change the output.',
    reducers > 1 &&
      partitioner !== 'text' &&
      'Hadoop Streaming partitions by the hash of `Text`, so a key can be in a different output file.',
    'Hadoop Streaming ends a line at a carriage return, so keys and values must not contain one.',
  ].filter((line) => line !== false)
  return `# ${title.replace(/\s+/g, ' ')}

A MapReduce job from Clusterscope, for Hadoop Streaming. It needs Node.js 20 or later.

| Command | Effect |
| --- | --- |
| \`sh pipe.sh\` | Runs the job on this machine, with the same splits and partitions as on the page. |
| \`sh hadoop.sh\` | Runs the job on a Hadoop cluster, in a new HDFS folder. Every node needs Node.js. |

Both commands read this job's files in \`input/\`. To read other files, name them: \`sh pipe.sh book.txt\`.

The \`.js\` files contain the job's functions, and you can edit them. The \`.cjs\` scripts call these functions and exchange
\`key<tab>value\` lines. Lists and objects travel as JSON. A second tab marks a string that looks like a number or JSON.
${hasChangedLines ? '\nThe pseudocode lines that were disabled or changed on the page have no effect here.\n' : ''}
## Differences on a cluster

${differences.map((line) => `- ${line}`).join('\n')}
`
}
