import { accessSync, constants, existsSync, readdirSync, statSync } from 'node:fs'
import { basename, join, parse, resolve, sep } from 'node:path'
import { distinctItems } from '../../../engine/text/collections.ts'
import { InputError } from '../../../library/inputError.ts'

export interface StreamingInputFile {
  readonly path: string
  readonly size: number
}

/**
 * Hadoop skips input files whose names start with `_` or `.`. One job can therefore read another job's output folder
 * without reading the `_SUCCESS` file in it.
 */
const isHidden = (path: string): boolean => /^[_.]/.test(basename(path))

const UNSUPPORTED_COMPRESSION = /\.(bz2|deflate|lz4|snappy|zst)$/

/** Lists the files that the `-input` paths name, like Hadoop's `FileInputFormat`. Throws an InputError. */
export function listStreamingInputFiles(
  patterns: readonly string[],
  folder: string,
  isRecursive: boolean,
  readsHiddenFiles = false,
): StreamingInputFile[] {
  const isRead = (path: string) => readsHiddenFiles || !isHidden(path)
  return patterns.flatMap((pattern) => {
    const refuse = (text: string) => new InputError([{ path: `-input ${pattern}`, text }])
    const listFiles = (path: string, isInFolder: boolean): StreamingInputFile[] => {
      const stats = statSync(path)
      if (stats.isDirectory()) {
        if (!isInFolder || isRecursive)
          return listFolder(path)
            .map((name) => join(path, name))
            .filter(isRead)
            .flatMap((child) => listFiles(child, true))
        throw refuse(`${path} is a folder, and Hadoop does not read subfolders. Name the files with a pattern.`)
      }
      if (!stats.isFile()) throw refuse(`${path} is not a regular file. Save the data in a file first.`)
      if (UNSUPPORTED_COMPRESSION.test(path)) throw refuse(`${path} is compressed, and only gzip (.gz) is supported`)
      accessSync(path, constants.R_OK)
      return [{ path, size: stats.size }]
    }
    try {
      const matches = expandPattern(pattern, folder)
      const visible = matches.filter(isRead)
      if (matches.length === 0) throw refuse('no file or folder has this name')
      if (visible.length === 0) throw refuse('Hadoop skips files and folders whose names start with "_" or "."')
      return visible.flatMap((path) => listFiles(path, false))
    } catch (error) {
      const { code, path } = error as NodeJS.ErrnoException
      throw code === undefined ? error : refuse(`${path} cannot be read (${code})`)
    }
  })
}

const listFolder = (folder: string): string[] => readdirSync(folder).sort()

/** Warns of the first file that a job with `readsHiddenFiles` reads and Hadoop would skip. */
export function findHiddenFileWarnings(files: readonly StreamingInputFile[]): string[] {
  // An empty file such as `_SUCCESS` does not change the result.
  const hidden = files.find(({ path, size }) => size > 0 && isHidden(path))
  if (hidden === undefined) return []
  return [`The job reads ${basename(hidden.path)}. On a cluster, Hadoop skips files whose names start with "_" or ".".`]
}

/** Returns the existing paths that match a pattern with `*`, `?`, `[a-z]` and `{a,b}`. */
function expandPattern(pattern: string, folder: string): string[] {
  // If a file has exactly this name, use it. The name may contain a character such as `[` without being a pattern.
  if (existsSync(resolve(folder, pattern))) return [resolve(folder, pattern)]
  const matches = expandBraces(pattern).flatMap((alternative) => {
    const { root } = parse(alternative)
    const names = alternative.slice(root.length).split(sep === '/' ? '/' : /[\\/]/)
    return names.reduce((paths, name) => paths.flatMap((path) => matchInFolder(path, name)), [resolve(folder, root)])
  })
  return distinctItems(matches).sort()
}

function expandBraces(pattern: string): string[] {
  const [, before, alternatives, after] = /^(.*)\{([^{}]*)\}(.*)$/s.exec(pattern) ?? []
  if (alternatives === undefined) return [pattern]
  return alternatives.split(',').flatMap((alternative) => expandBraces(`${before}${alternative}${after}`))
}

function matchInFolder(folder: string, pattern: string): string[] {
  if (!statSync(folder).isDirectory()) return []
  if (!/[*?[\\]/.test(pattern)) return [join(folder, pattern)].filter((path) => existsSync(path))
  const expression = patternToRegExp(pattern)
  return listFolder(folder)
    .filter((name) => expression?.test(name))
    .map((name) => join(folder, name))
}

/** Returns undefined for an invalid pattern, such as `[z-a]`. */
function patternToRegExp(pattern: string): RegExp | undefined {
  const source = pattern.replace(/\[[^\]]+\]|\\.|[^\w]/gs, (token) => {
    if (token === '*') return '.*'
    if (token === '?') return '.'
    if (token.length > 2) return token.replace(/^\[!/, '[^')
    return (token.at(-1) as string).replace(/\W/, '\\$&')
  })
  try {
    return new RegExp(`^${source}$`, 's')
  } catch {
    return undefined
  }
}
