// `npm run app`: installs what is missing, builds the site if its sources have changed, and serves it.
import { buildSiteIfChanged } from './build-site.mjs'
import { install } from './install.mjs'

if (!install()) process.exit(1)
const page = Promise.withResolvers()
const build = buildSiteIfChanged(() => page.resolve(true))
// A build can also fail after the page is written. The app would then lack Python and the single file.
void build.then((isBuilt) => isBuilt || process.exit(1))
if (await Promise.race([page.promise, build])) {
  const { serveBuiltSite } = await import('./serveBuiltSite.ts')
  await serveBuiltSite(build)
}
