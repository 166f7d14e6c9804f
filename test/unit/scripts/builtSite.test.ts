import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { strFromU8, unzipSync } from 'fflate'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { writeSiteFileList } from '../../../scripts/release/siteFileListPlugin.ts'
import { createUncachedSiteHandler } from '../../../scripts/serveBuiltSite.ts'
import { isSiteUpToDate, sourcesHashPlugin } from '../../../scripts/site-sources.mjs'
import { createSiteZip } from '../../../src/app/teach/download/siteZip.ts'
import { RELEASE_NAME } from '../../../src/engine/version.ts'

let project = ''

function write(path, content) {
  mkdirSync(dirname(join(project, path)), { recursive: true })
  writeFileSync(join(project, path), content)
}

beforeEach(() => {
  project = mkdtempSync(join(tmpdir(), 'clusterscope-'))
  write('src/main.ts', 'one')
  write('dist/sw.js', 'precache()')
  return () => rmSync(project, { recursive: true })
})

describe('the built site', () => {
  /** Calls the plugin's hooks in the order of a build. */
  function build({ meanwhile = () => {}, error, isProduction = true } = {}) {
    const plugin = sourcesHashPlugin()
    plugin.configResolved({ root: project, base: './', isProduction })
    meanwhile()
    plugin.writeBundle({ dir: 'dist' })
    plugin.closeBundle.handler(error)
  }

  test.each([
    ['an edited source', () => write('src/main.ts', 'two'), false],
    ['a new scenario', () => write('public/scenarios/new.json', '{}'), false],
    ['a deleted source', () => rmSync(join(project, 'src/main.ts')), false],
    ['a new modification time', () => utimesSync(join(project, 'src/main.ts'), 1, 1), true],
    ['an edited test', () => write('test/one.test.ts', ''), true],
  ])('after %s', (_, change, isUpToDate) => {
    build()
    change()
    expect(isSiteUpToDate(project)).toBe(isUpToDate)
  })

  test('is outdated after a development build, a failed build, and an edit during the build', () => {
    build({ isProduction: false })
    expect(isSiteUpToDate(project)).toBe(false)
    build({ error: new Error('failed') })
    expect(isSiteUpToDate(project)).toBe(false)
    build({ meanwhile: () => write('src/main.ts', 'two') })
    expect(isSiteUpToDate(project)).toBe(false)
  })
})

describe('the zip of the site', () => {
  const zip = () => createSiteZip((path) => readFile(join(project, 'dist', path)))

  beforeEach(() => {
    write('dist/assets/app.js', 'start()')
    write('dist/.sources-hash', 'hidden')
    writeSiteFileList(join(project, 'dist'))
  })

  test('holds the visible files and their list in one folder', async () => {
    const files = unzipSync(Buffer.concat(await zip()))
    const paths = ['site-files.json', 'assets/app.js', 'sw.js'].map((path) => `${RELEASE_NAME}/${path}`)
    expect(Object.keys(files)).toEqual(paths)
    expect(strFromU8(files[paths[1]])).toBe('start()')
  })

  test.each([
    ['sw.js', 'precacheNewer()', 'sw.js does not match'],
    ['site-files.json', '{ "version": "0.9.0" }', 'the site has version 0.9.0'],
    ['site-files.json', '<!doctype html>', 'is missing or damaged'],
  ])('is refused if %s becomes %s', async (path, content, reason) => {
    write(`dist/${path}`, content)
    await expect(zip()).rejects.toThrow(reason)
  })
})

test('the server compresses text for a browser that accepts it, and sends the latest content', async () => {
  write('dist/index.html', 'old '.repeat(1000))
  write('dist/picture.png', 'picture')
  const handleRequest = createUncachedSiteHandler(join(project, 'dist'))
  const server = createServer((request, response) => void handleRequest(request, response))
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => server.close().closeAllConnections())
  const get = async (path, accepted = 'gzip, br') => {
    const url = `http://127.0.0.1:${server.address().port}/${path}`
    const response = await fetch(url, { headers: { 'Accept-Encoding': accepted } })
    const { headers } = response
    return [headers.get('Content-Encoding'), Number(headers.get('Content-Length')) < 100, await response.text()]
  }

  expect(await get('')).toEqual(['gzip', true, 'old '.repeat(1000)])
  for (const accepted of ['identity', 'gzip;q=0'])
    expect(await get('', accepted)).toEqual([null, false, 'old '.repeat(1000)])
  expect(await get('picture.png')).toEqual([null, true, 'picture'])
  write('dist/index.html', 'new')
  write('dist/new.js', 'added')
  expect(await get('')).toEqual(['gzip', true, 'new'])
  expect(await get('new.js')).toEqual(['gzip', true, 'added'])
})
