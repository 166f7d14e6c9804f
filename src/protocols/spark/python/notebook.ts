// A notebook runs as one program, with a comment before each code cell. runtime/notebook_cells.py runs the cells.

import * as v from 'valibot'
import { UserCodeError } from '../../../engine/scenario/userCodeError.ts'

/** Most of a large notebook is images in its saved outputs, which are ignored. */
export const MAX_NOTEBOOK_BYTES = 64_000_000

/** The first marker of a program sets the number of percent signs. A line with another number is not a marker. */
const CELL_MARKER = /^# (%%+) Cell (\d+)$/

const percentSignsOf = (line: string): string | undefined => CELL_MARKER.exec(line)?.[1]

const notebookSchema = v.object({
  metadata: v.optional(
    v.object({
      kernelspec: v.nullish(v.object({ language: v.nullish(v.string()) })),
      language_info: v.nullish(v.object({ name: v.nullish(v.string()) })),
    }),
  ),
  cells: v.array(v.object({ cell_type: v.string(), source: v.union([v.string(), v.array(v.string())]) })),
})

export const isNotebookFileName = (name: string): boolean => /\.ipynb$/i.test(name)

function parseNotebook(name: string, json: string) {
  try {
    return v.parse(notebookSchema, JSON.parse(json))
  } catch {
    throw new UserCodeError(
      `${name} is not a valid notebook in format 4. Open it in Jupyter or Colab, and save it again.`,
    )
  }
}

/** Joins the code cells, and numbers them as Jupyter's "Run all" does. Throws a `UserCodeError`. */
export function convertNotebookToProgram(name: string, json: string): string {
  const { metadata, cells } = parseNotebook(name, json)
  const language = metadata?.kernelspec?.language || metadata?.language_info?.name || 'python'
  if (!/python|pyspark/i.test(language))
    throw new UserCodeError(`${name} is written in ${language.slice(0, 40)}, but only Python notebooks can run.`)
  const sources = cells
    .filter(({ cell_type }) => cell_type === 'code')
    .map(({ source }) => [source].flat().join('').replace(/\r\n?/g, '\n').trimEnd())
    .filter((source) => source !== '')
  if (sources.length === 0) throw new UserCodeError(`${name} has no code cells.`)
  const taken = new Set(sources.flatMap((source) => source.split('\n').map(percentSignsOf)))
  let signs = '%%'
  while (taken.has(signs)) signs += '%'
  return sources.map((source, i) => `# ${signs} Cell ${i + 1}\n${source}\n`).join('\n')
}

export const isNotebookProgram = (program: string): boolean => program.split('\n').some(percentSignsOf)

interface NotebookPosition {
  readonly cell: number
  /** The line within the cell. */
  readonly line: number
  readonly cellSource: string
}

/** Finds the cell of a line of the program. Returns undefined if the program is not a notebook. */
export function findNotebookPosition(program: string, line: number | null): NotebookPosition | undefined {
  if (line === null) return undefined
  const lines = program.split('\n')
  const signs = lines.map(percentSignsOf).find(Boolean)
  const isMarker = (text: string) => signs !== undefined && percentSignsOf(text) === signs
  const start = lines.findLastIndex((text, i) => i < line && isMarker(text))
  if (start < 0) return undefined
  const end = lines.findIndex((text, i) => i > start && isMarker(text))
  return {
    cell: Number(CELL_MARKER.exec(lines[start] as string)?.[2]),
    line: line - start - 1,
    cellSource: lines.slice(start + 1, end < 0 ? undefined : end).join('\n'),
  }
}

/** Returns "line 7", or "cell 2, line 3" for a notebook. */
export function formatProgramPosition(program: string, line: number): string {
  const position = findNotebookPosition(program, line)
  return position ? `cell ${position.cell}, line ${position.line}` : `line ${line}`
}
