// Serves the built site for the browser tests, with the same handler as the installed command. The site is in a folder,
// as on a university's server, so any absolute URL fails. Under the name `localhost`, it is at the root of its origin.
import { createServer } from 'node:http'
import { builtWebAppFolder } from '../../src/cli/installation.ts'
import { createStaticFileHandler } from '../../src/cli/server/staticFiles.ts'

const [port = '4173', folder = '/'] = process.argv.slice(2)
const answer = createStaticFileHandler(builtWebAppFolder)

createServer((request, response) => {
  const path = request.headers.host === `localhost:${port}` ? '/' : folder
  const isInside = request.url?.startsWith(path)
  request.url = isInside ? request.url?.slice(path.length - 1) : '/outside'
  // Compression gains nothing on the same machine, and takes time from the tests.
  delete request.headers['accept-encoding']
  answer(request, response)
}).listen(Number(port), '127.0.0.1')
