// The compiler cannot check class names: a missing class only leaves an element without its style.
import { readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describe, expect, test } from 'vitest'

const read = (file: string) => readFileSync(file, 'utf8')
const readWithoutComments = (file: string) => read(file).replace(/\/\*.*?\*\//gs, '')
const captures = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1] ?? '')
const listSources = (pattern: RegExp) =>
  readdirSync('src', { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file))
    .map((file) => join('src', file))

/** Returns the class names in the selectors of a stylesheet. */
function readClassNames(file: string): Set<string> {
  const selectors = captures(readWithoutComments(file), /([^{};]+)\{/g)
  return new Set(captures(selectors.join(), /\.([a-z][\w-]*)/gi))
}

describe('CSS classes', () => {
  test('the shared stylesheets define exactly the classes that modules compose', () => {
    const defined = ['shared', 'figure'].flatMap((name) => [...readClassNames(`src/app/styles/${name}.css`)])
    const composed = listSources(/\.module\.css$/)
      .flatMap((file) => captures(read(file), /composes:([^;]+)from global/g))
      .flatMap((names) => names.trim().split(/\s+/))
    expect(new Set(composed)).toEqual(new Set(defined))
  })

  test('every class that code reads from a CSS module is defined there', () => {
    const missing = listSources(/\.tsx?$/).flatMap((file) => {
      const source = read(file)
      return [...source.matchAll(/^import (\w+) from '(.+\.module\.css)'/gm)].flatMap(([, binding, path = '']) => {
        const defined = readClassNames(join(dirname(file), path))
        return captures(source, new RegExp(`(?<![\\w./])${binding}\\.(\\w+)`, 'g'))
          .filter((name) => !defined.has(name))
          .map((name) => `${file}: ${binding}.${name}`)
      })
    })
    expect(missing).toEqual([])
  })
})

/** Returns the selectors of a stylesheet, with nested rules written in full. Arguments are joined into one word. */
function listFlatSelectors(css: string): string[] {
  const joinArguments = (text: string) =>
    text.includes('(')
      ? joinArguments(text.replace(/\(([^()]*)\)/g, (_, inner) => `<${inner.replace(/[\s,>+~]+/g, '|')}|`))
      : text
  const [parents, all] = [[['']], []]
  for (const [, prelude, end] of css.matchAll(/\s*([^{};]*)([{};])/g)) {
    if (end === '}') parents.pop()
    if (end !== '{') continue
    const own = prelude.startsWith('@') ? ['&'] : joinArguments(prelude).split(',')
    const nest = (parent, child) => (child.includes('&') ? child.replaceAll('&', parent) : `${parent} ${child}`).trim()
    parents.push(parents.at(-1).flatMap((parent) => own.map((child) => nest(parent, child))))
    all.push(...parents.at(-1))
  }
  return all
}

const findBroadSelectorsAfterHas = (css: string) =>
  listFlatSelectors(css).filter((selector) => {
    const [subject, ...others] = selector.split(/[\s>+~]+/).reverse()
    return others.join().includes(':has') && !/[.[]|\b(?:main|mark|h2|p|th|button)\b/.test(subject.split(':not')[0])
  })

// Chromium combines all `:has()` rules when it decides which elements to restyle. A single rule such as
// `.row:has(.x) > *` therefore restyles the whole page at every step.
describe('after :has(), a selector ends in a class, an attribute or an HTML element outside the figures', () => {
  test.each([
    '.a:has(.b) > * {}',
    '.a:has(.b) > :not(.c) {}',
    '.a:has(> .b, .c) { @media (x) { & .d > * { color: red; } } }',
    '.a { .b:has(~ .c) > & { & > :first-child {} } }',
    '.a:not(.b, :has(> title)) > :is(rect, text) {}',
  ])('%s is found', (css) => {
    expect(findBroadSelectorsAfterHas(css)).toHaveLength(1)
  })

  test('in every stylesheet', () => {
    expect(
      listSources(/\.css$/)
        .map(readWithoutComments)
        .flatMap(findBroadSelectorsAfterHas),
    ).toEqual([])
  })
})

test('media queries use the names in src/ui/breakpoints.ts instead of sizes', () => {
  // In a script, a query is a string that may be declared far from its `useMediaQuery` call.
  const sizeInQuery = /@media[^{]*\d(?:px|r?em)|['"`][^'"`\n]*\((?:min|max)-(?:width|height):/
  const offenders = listSources(/\.(?:css|tsx?)$/).filter(
    (file) => basename(file) !== 'breakpoints.ts' && sizeInQuery.test(readWithoutComments(file)),
  )
  expect(offenders).toEqual([])
})
