// `npm run app`: installs what is missing, builds the site if its sources have changed, and serves it.
import { buildSiteIfChanged } from './build-site.mjs'
import { install } from './install.mjs'

if (install() && (await buildSiteIfChanged())) {
  const { serveBuiltSite } = await import('./serveBuiltSite.ts')
  await serveBuiltSite()
} else {
  process.exitCode = 1
}
