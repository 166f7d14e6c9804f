// `npm run app`: installs what is missing, builds the site if its sources have changed, and serves it.
import { buildSiteIfChanged } from './build-site.mjs'
import { install } from './install.mjs'

if (!install()) process.exit(1)
const page = Promise.withResolvers()
const build = buildSiteIfChanged(() => page.resolve(true))
if (await Promise.race([page.promise, build])) {
  const { serveBuiltSite } = await import('./serveBuiltSite.ts')
  await serveBuiltSite(build)
} else {
  process.exitCode = 1
}
