import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import additions from './exampleAdditions.json' with { type: 'json' }
import hashes from './releasedExampleHashes.json' with { type: 'json' }

/** The examples that were released without `conclusion`, by the SHA-256 of their code. Some have a variant with a bug. */
const RELEASED_EXAMPLES = hashes as Readonly<Record<string, keyof typeof additions>>

/**
 * Returns today's code for the code of a released example, and any other code unchanged. An example has gained only
 * members that present a run, such as `conclusion`, so both versions produce the same run. `npm run examples` collects
 * those members and their functions in exampleAdditions.json.
 */
export function upgradeReleasedExample(source: string): string {
  const code = source.replaceAll('\r\n', '\n').trim()
  const file = RELEASED_EXAMPLES[bytesToHex(sha256(utf8ToBytes(code)))]
  if (file === undefined) return source
  const { members, functions } = additions[file]
  return `${code.replace('\n  },\n}\n', `\n  },\n${members}}\n`)}\n\n${functions}`
}
