import { javaStringHash } from '../../../engine/text/javaStringHash.ts'
import additions from './exampleAdditions.json' with { type: 'json' }

/** The examples that were released without `conclusion`, by the hash of their code. Some have a variant with a bug. */
const RELEASED_EXAMPLES: Readonly<Record<number, keyof typeof additions>> = {
  [1550695428]: 'gossip.js',
  [-1494500748]: 'gossip.js',
  [-640974611]: 'logical-clocks.js',
  [-1613965699]: 'paxos.js',
  [-132347623]: 'paxos.js',
  [-101091701]: 'ping-pong.js',
  [1491054993]: 'primary-backup.js',
  [-1310641384]: 'primary-backup.js',
  [144455500]: 'snapshot.js',
  [-58829611]: 'two-phase-commit.js',
  [2690373]: 'two-phase-commit.js',
  [628561435]: 'two-phase-tla.js',
}

/**
 * Returns today's code for the code of a released example, and any other code unchanged. An example has gained only
 * members that present a run, such as `conclusion`, so both versions produce the same run. `npm run examples` collects
 * those members and their functions in exampleAdditions.json.
 */
export function upgradeReleasedExample(source: string): string {
  const code = source.replaceAll('\r\n', '\n').trim()
  const file = RELEASED_EXAMPLES[javaStringHash(code)]
  if (file === undefined) return source
  const { members, functions } = additions[file]
  return `${code.replace('\n  },\n}\n', `\n  },\n${members}}\n`)}\n\n${functions}`
}
