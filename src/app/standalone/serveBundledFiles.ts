import { readAssignmentFiles } from './singleFileHtml.ts'

const fetchDataUrl = globalThis.fetch.bind(globalThis)

/** Makes `fetch` answer from the files inside the single file, which sends no request. */
export function serveBundledFiles(): void {
  globalThis.fetch = async (request) => {
    const url = request instanceof Request ? request.url : request.toString()
    if (url.startsWith('data:')) return fetchDataUrl(url)
    const { default: files } = await import('virtual:bundled-files')
    const path = url.split('/').slice(-2).join('/')
    const text = (await files.get(path)?.())?.default ?? readAssignmentFiles()[path]
    return new Response(text, { status: text === undefined ? 404 : 200 })
  }
}
