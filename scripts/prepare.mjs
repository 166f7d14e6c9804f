// The npm `prepare` script. Builds the package when it is packed or installed from its Git repository.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { buildSiteIfChanged } from './build-site.mjs'
import { root } from './install.mjs'

const command = process.env.npm_command
// `npm ci` sets up a working copy, which runs from source and needs no build. An installation from Git runs this script
// twice.
const isNeeded = command === 'pack' || command === 'publish' || !existsSync(join(root, 'lib'))

if (command !== 'ci' && isNeeded) {
  if (!(await buildSiteIfChanged())) process.exit(1)
  const args = [join(root, 'node_modules/vite/bin/vite.js'), 'build', '--logLevel=warn', '--config=vite.lib.config.ts']
  if (spawnSync(process.execPath, args, { cwd: root, stdio: 'inherit' }).status !== 0) process.exit(1)
}
