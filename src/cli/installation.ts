import { existsSync, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isInstalledPackage, packageRootUrl, publicFolderUrl } from '../library/packageFiles.ts'

export const builtWebAppFolder: string = fileURLToPath(new URL('dist/', packageRootUrl()))

/** The command that starts the CLI in this installation, for usage messages. */
export const cliCommandPrefix: string = isInstalledPackage ? 'npx clusterscope' : 'npm run -s cli --'

/** Returns the absolute path of a static file, such as `texts/declaration.txt`. */
const resolvePublicFile = (name: string): string => resolve(fileURLToPath(publicFolderUrl()), name)

/**
 * Returns the folder in which the user typed the command. `npm run` changes the working directory, and stores the
 * original one in INIT_CWD.
 */
export const getUserWorkingDirectory = (): string =>
  (process.env.npm_lifecycle_event === 'cli' ? process.env.INIT_CWD : undefined) ?? process.cwd()

/**
 * Resolves a name from the command line to a file. The user's files take precedence over built-in files such as
 * `chord-join-50`. Returns the name unchanged if no file exists.
 */
export function resolveInputPath(name: string): string {
  const candidates = [
    resolve(getUserWorkingDirectory(), name),
    resolve(name),
    resolvePublicFile(name),
    resolvePublicFile(`scenarios/${name}.json`),
    resolvePublicFile(`lectures/${name}.json`),
  ]
  const existing = candidates.filter((candidate) => existsSync(candidate))
  // A folder of hand-ins may well have the name of its built-in assignment.
  return existing.find((candidate) => !statSync(candidate).isDirectory()) ?? existing[0] ?? name
}
