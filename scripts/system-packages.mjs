// Finds and installs programs that tests need. Runs before `npm install`, so it uses built-in modules only.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'

/** @param {string} name */
export function findOnPath(name) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean)
  return folders.map((folder) => join(folder, name)).filter((path) => existsSync(path))
}

/**
 * Returns the PATH with the folder of the real Python before the folder of a version manager. With pyenv,
 * `python3` is a shell script that takes several times as long to start, and the tests start it very often.
 */
export function getPathWithRealPython() {
  const { PATH = '' } = process.env
  const [found] = findOnPath('python3')
  if (found === undefined) return PATH
  const real = spawnSync(found, ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' }).stdout?.trim()
  const folders = PATH.split(delimiter)
  // Moving a shared folder such as /usr/bin forward could also select another Node.js.
  if (!real || folders.includes(dirname(real))) return PATH
  return folders.flatMap((folder) => (folder === dirname(found) ? [dirname(real), folder] : folder)).join(delimiter)
}

/** @param {string[]} args */
export function runAptGet(args) {
  // sudo resets the environment, so the variable goes through `env`. With `-n`, sudo never asks for a password.
  const command = ['env', 'DEBIAN_FRONTEND=noninteractive', 'apt-get', ...args]
  const [program = '', ...rest] = process.getuid?.() === 0 ? command : ['sudo', '-n', ...command]
  return spawnSync(program, rest, { stdio: ['ignore', 'inherit', 'inherit'] }).status === 0
}

/** @param {string[]} packages */
export function installPackages(packages) {
  return runAptGet(['install', '-y', '-qq', '--no-install-recommends', ...packages])
}

/**
 * Installs Python with apt if it is missing, as root or through passwordless sudo.
 *
 * @returns {boolean} Whether `python3` is available afterwards.
 */
export function installPython() {
  if (findOnPath('python3').length > 0) return true
  if (findOnPath('apt-get').length === 0) return false
  process.stdout.write('Installing Python with apt-get\n')
  runAptGet(['update', '-qq'])
  return installPackages(['python3'])
}
