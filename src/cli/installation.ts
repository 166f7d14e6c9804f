import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

/**
 * True in the installed package, which runs built JavaScript. False in a checkout, which runs the TypeScript sources.
 */
export const isInstalledPackage: boolean = !import.meta.url.endsWith('.ts')

const root = new URL(isInstalledPackage ? '../' : '../../', import.meta.url)

export const builtWebAppFolder: string = fileURLToPath(new URL('dist/', root))

/** The folder of static files, such as scenarios and texts. The build copies these files into the built page. */
const publicFolder: string = isInstalledPackage ? builtWebAppFolder : fileURLToPath(new URL('public/', root))

/** The command that starts the CLI in this installation, for usage messages. */
export const cliCommandPrefix: string = isInstalledPackage ? 'npx clusterscope' : 'npm run -s cli --'

export function readPackageVersion(): string {
  return (JSON.parse(readFileSync(new URL('package.json', root), 'utf8')) as { version: string }).version
}

/** Returns the absolute path of a static file, such as `texts/declaration.txt`. */
export const resolvePublicFile = (name: string): string => resolve(publicFolder, name)

/** Returns the names of the built-in scenarios, in the form that `run` accepts. */
export const listBuiltInScenarioNames = (): string[] =>
  readdirSync(resolvePublicFile('scenarios')).map((file) => basename(file, '.json'))

/** The folder in which the user typed the command. `npm run` leaves that folder, and stores it in INIT_CWD. */
export const invocationFolder = (): string =>
  (process.env.npm_lifecycle_event === 'cli' ? process.env.INIT_CWD : undefined) ?? process.cwd()

/**
 * Resolves a name from the command line to a file. The user's files take precedence over built-in files such as
 * `chord-join-50`. Returns the name unchanged if no file exists.
 */
export function resolveInputPath(name: string): string {
  const candidates = [
    resolve(invocationFolder(), name),
    resolve(name),
    resolvePublicFile(name),
    resolvePublicFile(`scenarios/${name}.json`),
    resolvePublicFile(`lectures/${name}.json`),
  ]
  return candidates.find((candidate) => existsSync(candidate)) ?? name
}
