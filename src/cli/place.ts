import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, resolve } from 'node:path'
import { fileURLToPath } from 'node:url'

/** The package runs what was built from these sources; a checkout runs the sources themselves. */
export const isPackage: boolean = !import.meta.url.endsWith('.ts')

const root = new URL(isPackage ? '../' : '../../', import.meta.url)

/** The built page. */
export const builtPage: string = fileURLToPath(new URL('dist/', root))

/** What the page serves beside its code: scenarios, texts. The build copies it. */
const publicFolder: string = isPackage ? builtPage : fileURLToPath(new URL('public/', root))

/** How the command line is called from here. */
export const command: string = isPackage ? 'npx clusterscope' : 'npm run -s cli --'

export function version(): string {
  return (JSON.parse(readFileSync(new URL('package.json', root), 'utf8')) as { version: string }).version
}

/** A file that the page serves, such as `texts/declaration.txt`. */
export const publicFile = (name: string): string => resolve(publicFolder, name)

/** The scenarios that come with Clusterscope, as `run` knows them. */
export const scenarioNames = (): string[] => readdirSync(publicFile('scenarios')).map((file) => basename(file, '.json'))

/**
 * The file that a name on the command line means: one of the user's, else one that comes with Clusterscope, such as
 * `chord-join-50`. The name itself where there is none.
 */
export function locate(name: string): string {
  // `npm run` goes to the root of the project, and says where it came from.
  const from = process.env.npm_lifecycle_event === 'cli' ? process.env.INIT_CWD : undefined
  const places = [
    ...(from === undefined ? [] : [resolve(from, name)]),
    resolve(name),
    publicFile(name),
    publicFile(`scenarios/${name}.json`),
  ]
  return places.find((place) => existsSync(place)) ?? name
}
