import { describe, expect, test } from 'vitest'
import { linkToScenario } from '../../src/store/url/linkToScenario.ts'
import { chordDocument, chordScenario } from '../support/scenarios.ts'
import { checkAppUrls } from './support/appUrls.ts'
import { commandsOf } from './support/commands.ts'
import { checkLinks, checkPictures } from './support/links.ts'
import { parsePage } from './support/pages.ts'
import { runSamples } from './support/runSamples.ts'
import { checkNpmScripts, validateSamples } from './support/validateSamples.ts'

const page = (...blocks: string[]) => parsePage('docs/example.md', blocks.join('\n\n'))
const fence = (info: string, text: string) => `\`\`\`${info}\n${text}\n\`\`\``
const scenario = JSON.stringify(chordDocument([]))

describe('the link checker', () => {
  test('accepts existing files, anchors and links to the app', () => {
    const links = '[a](../README.md#clusterscope) [b](#the-run-verb) [c](#the-run-verb-1) [d](../?embed#/chord)'
    expect(checkLinks(page('## The `run` verb', '## The *run* verb?', links))).toEqual([])
  })

  test.each([
    ['[a](missing.md)', 'missing.md: no such file'],
    ['| a |\n| - |\n| [a](missing.md) |', 'missing.md: no such file'],
    ['- <a href="missing.md">a</a>', 'missing.md: no such file'],
    ['[a](#missing)', '#missing: no such anchor'],
    ['[a](../README.md#missing)', '../README.md#missing: no such anchor'],
    ['[a](#/chord)', '#/chord: a link to the app must lead from docs/ to the root of the site'],
  ])('rejects %j', (text, problem) => {
    expect(checkLinks(page(text))).toEqual([problem])
  })

  test('rejects a missing picture and missing alt text', () => {
    expect(checkPictures(page('![](missing.webp)'))).toEqual([
      'missing.webp: no such file',
      'missing.webp: no alt text',
    ])
  })
})

describe('the URL checker', () => {
  test.each([
    '/',
    '/lecture-1',
    '/chord',
    '/chord/chord-join-50/16/x',
    '/chord/experiments/path-length/nodes=64',
    '/mapreduce/experiments/rereplication',
    '/raft/figure-8',
  ])('accepts #%s', async (path) => {
    expect(await checkAppUrls(page(`[a](../#${path})`))).toEqual([])
  })

  test.each([
    '/lecture-3',
    '/chord/chord-join-51',
    '/raft/chord-join-50',
    '/chord/chord-join-50/17/x',
    '/chord/chord-join-50/999',
    '/chord/chord-join-50/last',
    '/chord/chord-join-50/3/xzzzz',
    '/chord/chord-join-50/3/x/in-hdfs',
    '/chord/experiments/missing',
    '/chord/experiments/path-length/nodes=many',
    '/chord/directory/missing',
  ])('rejects #%s', async (path) => {
    expect(await checkAppUrls(page(`[a](../#${path})`))).toEqual([expect.stringContaining(`#${path}: `)])
  })

  test('accepts a link that contains a scenario, unless the link is truncated', async () => {
    const path = /\/chord\/~[^/]+/.exec(linkToScenario(chordScenario([])) ?? '')?.[0] ?? ''
    expect(await checkAppUrls(page(`[a](../#${path})`))).toEqual([])
    expect(await checkAppUrls(page(`[a](../#${path.slice(0, -20)})`))).not.toEqual([])
  })

  test('checks URLs in code, but not patterns', async () => {
    const frame = fence('html', '<iframe src="https://example.org/?embed#/chord/missing"></iframe>')
    expect(await checkAppUrls(page(frame, '`#/missing` and `#/LAB/SCENARIO`'))).toEqual([
      '#/missing: no such lab',
      '#/chord/missing: no such scenario or page',
    ])
  })
})

describe('the sample validator', () => {
  test.each([
    ['json', scenario, scenario.replace('"bits"', '"bytes"')],
    ['json', '{ "a": 1 }', '{ "a": 1, }'],
    ['json config=quorum', '{ "w": 3 }', '{ "writes": 3 }'],
    ['json config=hdfs', '{ "replication": 2 }', '{ "replication": "two" }'],
    ['json actions=chord', '[{ "do": "crash", "node": 8 }]', '[{ "do": "explode", "node": 8 }]'],
    ['js', 'Reveal.next()', 'Reveal.next('],
    ['ts', 'const a: number = 1', 'const a: = 1'],
  ])('tells a valid %s block from an invalid block (%#)', async (info, valid, invalid) => {
    expect(await validateSamples(page(fence(info, valid)))).toEqual([])
    expect(await validateSamples(page(fence(info, invalid)))).not.toEqual([])
  })

  test('rejects an unknown npm script', () => {
    expect(checkNpmScripts(page('`npm run build`', fence('sh', 'npm run -s missing')))).toEqual([
      'npm run -s missing: no such script',
    ])
  })
})

test('a shell block is split into whole commands, without those of other programs', () => {
  const commands = ["cat > a <<'END'\necho a\nEND", "echo 'a\nb' |\n  cat", "clusterscope run \\\n  a # it's a file"]
  const script = ['npm install', ...commands, 'git status'].join('\n')
  expect(commandsOf(script).map(({ text }) => text)).toEqual(commands)
})

describe.skipIf(process.platform === 'win32')('the sample runner', { tags: ['slow'] }, () => {
  const run = fence('sh', 'npx clusterscope run chord-join-50')

  test('accepts files, expected failures, output, servers and library calls', async () => {
    const samples = page(
      fence('json title="ring.json"', scenario),
      fence('sh', 'cat ring.json | clusterscope run -'),
      fence('json output', '{ "lab": "chord", "nodes": [{ "id": 8 }, { "id": 58 }] }'),
      fence('sh', 'clusterscope run missing.json # exit status 2'),
      fence('text output', 'missing.json'),
      fence('sh', 'npx clusterscope --port 0 # serves until Ctrl+C'),
      fence('ts', "import { run } from 'clusterscope'\nconst type: string = typeof run\nconsole.log(type)"),
      fence('text output', 'function'),
    )
    expect(await runSamples(samples)).toEqual([])
  })

  const failingScenario = chordDocument([], { expect: [{ property: 'AtLeastOneRing', outcome: 'violated' }] })

  test.each([
    ['an unknown verb', [fence('sh', 'clusterscope missing')], 'exit status 2'],
    ['a failure inside a pipeline', [fence('sh', 'clusterscope missing | cat')], 'exit status 2'],
    ['an unexpected success', [fence('sh', 'echo a # exit status 1')], 'exit status 0'],
    ['an unknown option of the server', [fence('sh', 'clusterscope --missing 1')], 'exit status 2'],
    ['a scenario whose expectation fails', [fence('json', JSON.stringify(failingScenario))], 'exit status 1'],
    ['an unknown import', [fence('js', "import { missing } from 'clusterscope'\nmissing()")], 'exit status 1'],
    ['wrong JSON output', [run, fence('json output', '{ "nodes": [{ "id": 5 }] }')], 'not in the output'],
    ['wrong text output', [fence('sh', 'echo a'), fence('text output', 'b')], 'not in the output'],
  ])('rejects %s', async (_, blocks, problem) => {
    expect(await runSamples(page(...blocks))).toEqual([expect.stringContaining(problem)])
  })
})
