import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { createServer, request } from 'node:http'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { gunzipSync } from 'node:zlib'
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

describe('the server', () => {
  /** Returns a function that requests a path exactly as it is written, and leaves the content compressed. */
  async function serveSite(build?) {
    const server = createServer(createUncachedSiteHandler(join(project, 'dist'), build))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    onTestFinished(() => server.close().closeAllConnections())
    return async (path, headers = {}, method = 'GET') => {
      const sent = request({ host: '127.0.0.1', port: server.address().port, path, headers, method }).end()
      const [response] = await once(sent, 'response')
      return { status: response.statusCode, ...response.headers, content: await buffer(response) }
    }
  }

  test('compresses text for a browser that accepts it, and sends the latest content', async () => {
    write('dist/index.html', 'old '.repeat(1000))
    write('dist/picture.png', 'picture')
    const get = await serveSite()
    const read = async (path, accepted = 'gzip, br') => {
      const { 'content-encoding': encoding, content } = await get(path, { 'Accept-Encoding': accepted })
      return [encoding, content.length < 100, String(encoding === 'gzip' ? gunzipSync(content) : content)]
    }

    expect(await read('/')).toEqual(['gzip', true, 'old '.repeat(1000)])
    for (const accepted of ['identity', 'gzip;q=0'])
      expect(await read('/', accepted)).toEqual([undefined, false, 'old '.repeat(1000)])
    expect(await read('/picture.png')).toEqual([undefined, true, 'picture'])
    write('dist/index.html', 'new')
    write('dist/new.js', 'added')
    expect(await read('/')).toEqual(['gzip', true, 'new'])
    expect(await read('/new.js')).toEqual(['gzip', true, 'added'])
  })

  test('sends the page at once, and a late file when the build has ended', async () => {
    write('dist/index.html', 'page')
    const build = Promise.withResolvers()
    const get = await serveSite(build.promise)
    const paths = ['clusterscope.html', 'python/files.json', 'site-files.json']
    const late = paths.map((path) => get(`/${path}`))
    expect(await get('/')).toMatchObject({ status: 200 })
    for (const path of paths) write(`dist/${path}`, path)
    build.resolve(true)
    expect((await Promise.all(late)).map(({ content }) => String(content))).toEqual(paths)
  })

  test('sends types, caching rules and redirects, and no file outside the site', async () => {
    for (const file of ['dist/assets/a.wasm', 'dist/manual/index.html', 'private.txt']) write(file, 'content')
    const get = await serveSite()
    const asset = await get('/assets/a.wasm?v=1', { Range: 'bytes=5-2' })
    expect(asset).toMatchObject({
      status: 200,
      'content-type': 'application/wasm',
      'cache-control': 'max-age=31536000, immutable',
      'x-content-type-options': 'nosniff',
      'access-control-allow-origin': '*',
    })
    expect(await get('/assets/a.wasm', { 'If-None-Match': asset.etag })).toMatchObject({ status: 304 })
    expect(await get('/manual')).toMatchObject({ status: 302, location: 'manual/' })
    expect(await get('/manual/')).toMatchObject({
      'content-type': 'text/html;charset=utf-8',
      'cache-control': 'no-cache',
    })
    expect(await get('/manual/', {}, 'POST')).toMatchObject({ status: 405 })
    for (const path of ['/../private.txt', '/..%2fprivate.txt', '/%2e%2e/private.txt', '/assets/', '/%', '/%00'])
      expect(await get(path), path).toMatchObject({ status: 404 })
  })
})
