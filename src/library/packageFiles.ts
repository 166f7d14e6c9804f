import { InputError } from './inputError.ts'

/**
 * The URL is kept in a variable to hide it from bundlers. If they see `new URL(…, import.meta.url)`, they try to copy
 * the target into the bundle.
 */
const moduleUrl = import.meta.url

/**
 * True in the installed package, which runs built JavaScript. False in a checkout, which runs the TypeScript sources.
 */
export const isInstalledPackage: boolean = !moduleUrl.endsWith('.ts')

export const packageRootUrl = (): URL => new URL(isInstalledPackage ? '../' : '../../', moduleUrl)

/** The folder of static files, such as scenarios and texts. The build copies these files into the built page. */
export const publicFolderUrl = (): URL => new URL(isInstalledPackage ? 'dist/' : 'public/', packageRootUrl())

/** Returns the names of the built-in scenarios, in the form that `run` accepts. In a browser, there are none. */
export function listBuiltInScenarioNames(): string[] {
  const files = globalThis.process?.getBuiltinModule?.('fs').readdirSync(new URL('scenarios', publicFolderUrl())) ?? []
  return files.filter((file) => file.endsWith('.json')).map((file) => file.slice(0, -'.json'.length))
}

/** Reads a text that ships with the package, such as `texts/sonnets.txt`. Throws an InputError if that fails. */
export async function readBundledTextFile(path: string): Promise<string> {
  const fs = globalThis.process?.getBuiltinModule?.('fs')
  if (fs === undefined) {
    throw new InputError([
      { path, text: 'the library cannot read files in a browser. Put the text into the scenario.' },
    ])
  }
  return fs.promises.readFile(new URL(path, publicFolderUrl()), 'utf8').catch(({ code }: NodeJS.ErrnoException) => {
    throw new InputError([{ path, text: code === 'ENOENT' ? 'file not found' : `the file cannot be read (${code})` }])
  })
}
