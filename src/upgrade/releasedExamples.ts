import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { EXAMPLE_SOURCES, readExampleSource } from '../protocols/custom/examples.ts'
import hashes from './releasedExampleHashes.json' with { type: 'json' }

/** The released examples by the SHA-256 of their code. A variant with a bug has the name of its scenario. */
const RELEASED_EXAMPLES: Readonly<Record<string, string>> = hashes

/**
 * Returns today's code for the code of a released example, and any other code unchanged. Since its release, an example
 * has changed only in code that presents or checks a run, such as its `view`, so both versions produce the same run.
 */
export function upgradeReleasedExample(source: string): string {
  const code = source.replaceAll('\r\n', '\n').trim()
  const name = RELEASED_EXAMPLES[bytesToHex(sha256(utf8ToBytes(code)))]
  return name === undefined ? source : readExampleSource(EXAMPLE_SOURCES[name] ?? { file: name })
}
