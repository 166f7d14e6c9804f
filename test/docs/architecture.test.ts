import { readFileSync } from 'node:fs'
import { join, posix } from 'node:path'
import { parseSync } from 'vite'
import { expect, test } from 'vitest'
import { existsInRepository, ROOT, readPage, samplesOf } from './support/pages.ts'

const page = readPage('docs/architecture.md')

/** The source files that the reader creates in the worked example, by path. */
const exampleFiles = new Map(
  samplesOf(page).flatMap(({ attributes: { file }, text }) => (file?.startsWith('src/') ? [[file, text]] : [])),
)

function exportsOf(path: string): readonly string[] {
  const text = exampleFiles.get(path) ?? (existsInRepository(path) ? readFileSync(join(ROOT, path), 'utf8') : '')
  const entries = parseSync(path, text).module.staticExports.flatMap(({ entries }) => entries)
  return entries.map(({ exportName }) => exportName.name ?? 'default')
}

test('every source path on the architecture page exists, except those of the example lab', () => {
  const paths = page.text.match(/\b(?:src|test|scripts)\/[\w./-]*[\w/]/g) ?? []
  expect(paths).toContain('src/labs/registry.ts')
  expect(paths.filter((path) => !path.includes('/echo/') && !existsInRepository(path))).toEqual([])
})

test('the example lab imports only names that are exported', { tags: ['slow'] }, () => {
  const imports = [...exampleFiles].flatMap(([file, text]) =>
    parseSync(file, text)
      .module.staticImports.filter(({ moduleRequest }) => moduleRequest.value.startsWith('.'))
      .flatMap(({ moduleRequest, entries }) => {
        const path = posix.join(posix.dirname(file), moduleRequest.value)
        return entries.map(({ importName }) => ({ path, name: importName.name ?? 'default' }))
      }),
  )
  expect(imports).toContainEqual({ path: 'src/engine/run/protocol.ts', name: 'LabProtocol' })
  expect(imports.filter(({ path, name }) => !exportsOf(path).includes(name))).toEqual([])
})
