// `npm run release`: writes the files of a release into the folder `release`. It publishes nothing.
import { spawnSync } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { buildSiteIfChanged } from '../build-site.mjs'
import { install, root } from '../install.mjs'

const FOLDER = 'release'
const folder = join(root, FOLDER)

if (!install() || !(await buildSiteIfChanged())) process.exit(1)
// The workflow attaches the whole folder to the release, so no file of another version may remain.
rmSync(folder, { recursive: true, force: true })
mkdirSync(folder)
// The `prepare` script builds the command line and the library, so it must run whatever the user's npm settings are.
const pack = spawnSync(`npm pack --ignore-scripts=false --loglevel=warn --pack-destination=${FOLDER}`, {
  cwd: root,
  // On Windows, npm is a batch file, which only a shell can start.
  shell: true,
  stdio: ['ignore', 'ignore', 'inherit'],
})
if (pack.status !== 0) process.exit(1)

const { writeReleaseFiles } = await import('./writeReleaseFiles.ts')
for (const name of await writeReleaseFiles(join(root, 'dist'), folder)) process.stdout.write(`${join(FOLDER, name)}\n`)
