/** @module-tag slow */
import { readdirSync, readFileSync } from 'node:fs'
import { posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import {
  findImportCycles,
  findRuleViolations,
  importsNoImperativeD3,
  importsNoNarrationTypes,
  importsNoTestCode,
  importsNoUiLibrary,
  importsOnlyLayersBelow,
  importsOnlyProtocolContract,
  importsOnlyProtocolTypes,
  keepsLabsApart,
  keepsNarrationsApart,
  keepsProtocolsApart,
  layerOf,
  layers,
  mayImport,
  type Rule,
  sceneImportsNoDomLibrary,
  usesNodeOnlyInTheCommandLine,
} from './rules.ts'
import { isFile, listSourceFiles, readAllSources, readSource } from './sources.ts'
import { hasAuthorWord, PATHS_FOR_AUTHORS } from './studentWords.ts'

const sources = readAllSources()
const imports = sources.flatMap((source) => source.imports)

const rules: [title: string, rule: Rule][] = [
  ...layers.map((layer): [string, Rule] => [
    `${layer} imports only ${mayImport[layer].join(', ')}`,
    importsOnlyLayersBelow(layer),
  ]),
  ['no protocol imports another protocol', keepsProtocolsApart],
  ['protocols import no type of a sentence or a milestone', importsNoNarrationTypes],
  ['no lab’s narration imports that of another lab, or the registry', keepsNarrationsApart],
  ['no lab imports another lab or the registry', keepsLabsApart],
  ['scene imports only types from protocols', importsOnlyProtocolTypes],
  ['ui imports only the interface of protocols', importsOnlyProtocolContract],
  ['engine and protocols import no UI library and no D3', importsNoUiLibrary],
  ['scene imports no React, no store and no D3 module that uses the DOM', sceneImportsNoDomLibrary],
  ['nothing uses D3 selections, transitions or timers', importsNoImperativeD3],
  ['only the command-line tool imports Node.js modules', usesNodeOnlyInTheCommandLine],
  ['no source file imports a test file', importsNoTestCode],
]

describe('the imports in src', () => {
  test.each(rules)('%s', (_, rule) => {
    expect(findRuleViolations(rule, imports)).toEqual([])
  })

  test('there are no import cycles', () => {
    expect(findImportCycles(imports)).toEqual([])
  })

  test('every relative import names a file with its extension', () => {
    const unresolved = imports.filter(({ to }) => to.startsWith('src/') && !isFile(to))
    expect(unresolved.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })
})

describe('the files in src', () => {
  test('every file belongs to a layer', () => {
    const outside = sources.filter(({ path }) => !layerOf(path) && !path.endsWith('.d.ts'))
    expect(outside.map(({ path }) => path)).toEqual([])
  })

  test('engine and protocols use no real clock, random numbers or timers', () => {
    const found = sources
      .filter(({ path }) => layerOf(path) === 'engine' || layerOf(path) === 'protocols')
      .flatMap(({ path, impurities }) => impurities.map((impurity) => `${path}: ${impurity}`))
    expect(found).toEqual([])
  })

  test('engine and protocols write no narration', () => {
    const found = sources
      .filter(({ path }) => layerOf(path) === 'engine' || layerOf(path) === 'protocols')
      .flatMap(({ path, narrationFields }) => narrationFields.map((field) => `${path}: ${field}`))
    expect(found).toEqual([])
    const narrated = "ctx.note?.({ kind: 'crashed', says: [`Node ` + id] }); ctx.note?.({ sends: messages })"
    expect(readSource('src/protocols/a.ts', narrated).narrationFields).toEqual(['fact', 'says'])
    const withText = "ctx.note?.({ kind: 'crashed', text: 'It crashed.' }); ctx.note?.({ kind: 'crashed', node })"
    expect(readSource('src/protocols/a.ts', withText).narrationFields).toEqual(['fact'])
  })

  test('no file bypasses the type checker', () => {
    expect(sources.flatMap(({ path, escapes }) => escapes.map((bypass) => `${path}: ${bypass}`))).toEqual([])
  })

  test('only one file writes to the browser’s storage, so a full storage is always reported', () => {
    const writers = sources.filter(({ path }) => /\.setItem\(|createJSONStorage/.test(readFileSync(path, 'utf8')))
    // `EncryptedStorage` is itself a storage, which passes a refusal on to `browserStorage.ts`.
    expect(writers.map(({ path }) => path)).toEqual([
      'src/store/drafts/EncryptedStorage.ts',
      'src/store/drafts/browserStorage.ts',
    ])
  })

  test('no file subscribes to a store when it is imported', () => {
    expect(sources.filter(({ subscribesOnImport }) => subscribesOnImport).map(({ path }) => path)).toEqual([])
  })
})

describe('the rules themselves', () => {
  const forbidden: [from: string, to: string, rule: Rule][] = [
    ['src/engine/kernel/a.ts', 'src/protocols/protocol.ts', importsOnlyLayersBelow('engine')],
    ['src/protocols/chord/a.ts', 'src/scene/a.ts', importsOnlyLayersBelow('protocols')],
    ['src/protocols/chord/a.ts', 'src/engine/record/stepNote.ts', importsNoNarrationTypes],
    ['src/engine/a.ts', 'src/narration/sentence.ts', importsOnlyLayersBelow('engine')],
    ['src/experiments/a.ts', 'src/store/a.ts', importsOnlyLayersBelow('experiments')],
    ['src/scene/a.ts', 'src/store/a.ts', importsOnlyLayersBelow('scene')],
    ['src/store/a.ts', 'src/ui/a.tsx', importsOnlyLayersBelow('store')],
    ['src/ui/a.tsx', 'src/labs/chord/a.tsx', importsOnlyLayersBelow('ui')],
    ['src/labs/chord/a.tsx', 'src/app/main.tsx', importsOnlyLayersBelow('labs')],
    ['src/cli/main.ts', 'src/scene/a.ts', importsOnlyLayersBelow('cli')],
    ['src/app/main.tsx', 'src/cli/a.ts', importsOnlyLayersBelow('app')],
    ['src/app/main.tsx', 'src/upgrade/a.ts', importsOnlyLayersBelow('app')],
    ['src/store/a.ts', 'src/upgrade/a.ts', importsOnlyLayersBelow('store')],
    ['src/index.ts', 'src/cli/a.ts', importsOnlyLayersBelow('library')],
    ['src/protocols/dht/a.ts', 'src/protocols/chord/a.ts', keepsProtocolsApart],
    ['src/protocols/mesos/a.ts', 'src/protocols/dht/a.ts', keepsProtocolsApart],
    ['src/protocols/chord/a.ts', 'src/protocols/quorum/a.ts', keepsProtocolsApart],
    ['src/narration/chord/a.ts', 'src/narration/registry.ts', keepsNarrationsApart],
    ['src/protocols/protocol.ts', 'src/protocols/chord/a.ts', keepsProtocolsApart],
    ['src/labs/chord/a.tsx', 'src/labs/quorum/a.tsx', keepsLabsApart],
    ['src/scene/a.ts', 'src/protocols/chord/a.ts', importsOnlyProtocolTypes],
    ['src/ui/a.tsx', 'src/protocols/chord/a.ts', importsOnlyProtocolContract],
    ['src/engine/a.ts', 'react-dom/client', importsNoUiLibrary],
    ['src/protocols/chord/a.ts', 'd3-scale', importsNoUiLibrary],
    ['src/scene/a.ts', 'react', sceneImportsNoDomLibrary],
    ['src/labs/chord/a.tsx', 'd3-selection', importsNoImperativeD3],
    ['src/ui/stage/zoom/useStageCamera.ts', 'd3-transition', importsNoImperativeD3],
    ['src/engine/a.ts', 'node:fs', usesNodeOnlyInTheCommandLine],
    ['src/library/a.ts', 'node:fs', usesNodeOnlyInTheCommandLine],
    ['src/engine/a.ts', 'test/support/a.ts', importsNoTestCode],
  ]

  test.each(forbidden)('%s may not import %s', (from, to, rule) => {
    expect(findRuleViolations(rule, [{ from, to }])).toHaveLength(1)
  })

  const allowed: [from: string, to: string, rule: Rule, typeOnly?: boolean][] = [
    ['src/engine/kernel/a.ts', 'pure-rand', importsOnlyLayersBelow('engine')],
    ['src/app/main.tsx', 'src/labs/registry.ts', importsOnlyLayersBelow('app')],
    ['src/protocols/chord/a.ts', 'src/protocols/protocol.ts', keepsProtocolsApart],
    ['src/narration/registry.ts', 'src/narration/chord/a.ts', keepsNarrationsApart],
    ['src/scene/a.ts', 'src/protocols/chord/a.ts', importsOnlyProtocolTypes, true],
    ['src/scene/a.ts', 'd3-shape', sceneImportsNoDomLibrary],
    ['src/ui/stage/zoom/useStageCamera.ts', 'd3-zoom', importsNoImperativeD3],
    ['src/cli/main.ts', 'node:fs', usesNodeOnlyInTheCommandLine],
  ]

  test.each(allowed)('%s may import %s', (from, to, rule, typeOnly) => {
    expect(findRuleViolations(rule, [{ from, to, typeOnly }])).toEqual([])
  })

  test('a cycle of three files is detected', () => {
    const cycle = [
      { from: 'a.ts', to: 'b.ts' },
      { from: 'b.ts', to: 'c.ts' },
      { from: 'c.ts', to: 'a.ts' },
    ]
    expect(findImportCycles(cycle)).toEqual(['a.ts → b.ts → c.ts → a.ts'])
    expect(findImportCycles(cycle.slice(1))).toEqual([])
  })

  test('every form of import is detected, except in comments and strings', () => {
    const text = `
      import type { A } from '../a.ts'
      import b from './b.ts?worker'
      import './c.css'
      export { d } from '../../d.ts'
      export * from './e.ts'
      // import x from './comment.ts'
      const text = "import x from './string.ts'"
      const f = () => import('./f.ts')
      type G = import('./g.ts').G
      new Worker(new URL('./h.ts', import.meta.url))`
    expect(readSource('src/x/y.ts', text).imports.map(({ to, typeOnly }) => [to, typeOnly])).toEqual([
      ['src/a.ts', true],
      ['src/x/b.ts', false],
      ['src/x/c.css', false],
      ['d.ts', false],
      ['src/x/e.ts', false],
      ['src/x/f.ts', false],
      ['src/x/g.ts', true],
      ['src/x/h.ts', false],
    ])
  })

  test('real clocks, random numbers and timers are detected, but the context’s simulated timers are not', () => {
    const text = `Math.random(); Date.now(); new Date(); performance.now(); setTimeout(f, 1); setInterval(f, 1)
      requestAnimationFrame(f); globalThis.setTimeout(f); ctx.setTimer('a', 1); ctx.setTimeout(f); Math.max(1)`
    expect(readSource('src/engine/a.ts', text).impurities).toEqual([
      'Math.random',
      'Date.now',
      'Date',
      'performance.now',
      'setTimeout',
      'setInterval',
      'requestAnimationFrame',
      'setTimeout',
    ])
  })

  test('bypasses of the type checker are detected', () => {
    const text = `const a: any = 1 as any\nlet b: any[]\n// @ts-expect-error\nb = 1 // any\n/* @ts-ignore */`
    const { escapes } = readSource('src/engine/a.ts', text)
    expect(escapes).toEqual(['any', 'any', 'any', '@ts-expect-error', '@ts-ignore'])
  })

  test.each([
    ['store.subscribe(f)', true],
    ['export const stop = store.subscribe(f)', true],
    ['if (a) { for (const store of all) store.subscribe(f) }', true],
    ['function start() { store.subscribe(f) }', false],
    ['const start = () => store.subscribe(f)', false],
    ['class A { start() { store.subscribe(f) } }', false],
  ])('`%s` counts as a subscription on import: %s', (text, expected) => {
    expect(readSource('src/store/a.ts', text).subscribesOnImport).toBe(expected)
  })
})

test('the modules of the PySpark runtime have no import cycles, not even for type annotations', () => {
  const modules = listSourceFiles().filter((path) => /\/pyspark\/\w+\.py$/.test(path))
  const edges = modules.flatMap((path) =>
    Array.from(readFileSync(path, 'utf8').matchAll(/^ *from \.(\w+) import/gm), ([, to]) => ({
      from: posix.basename(path, '.py'),
      to,
    })),
  )
  expect(edges.length).toBeGreaterThan(20)
  expect(findImportCycles(edges)).toEqual([])
})

describe('students do not meet the words stop, screen, key step, lab, exercise and branch', () => {
  test.each([
    ['Show all stops', true],
    ['Open in the lab', true],
    ['Branch {} of {}', true],
    ['Screen ', true],
    ['Stop this node', false],
    ['Blank the screen', false],
  ])('“%s” has such a word: %s', (text, expected) => {
    expect(hasAuthorWord(text)).toBe(expected)
  })

  test('in the texts of the source', () => {
    const found = sources
      .filter(({ path }) => !PATHS_FOR_AUTHORS.some((start) => path.startsWith(start)))
      .flatMap(({ path, texts }) => texts.filter(hasAuthorWord).map((text) => `${path}: ${text}`))
    expect(found).toEqual([])
  })

  test.each(readdirSync('public/lectures').filter((file) => file.endsWith('.json')))('in %s', (file) => {
    const texts: string[] = []
    JSON.parse(readFileSync(`public/lectures/${file}`, 'utf8'), (key, value: unknown) => {
      // Speaker notes are for the teacher.
      if (typeof value === 'string' && key !== 'notes' && value.includes(' ')) texts.push(value)
      return value
    })
    expect(texts.filter(hasAuthorWord)).toEqual([])
  })
})
