// Finds and installs programs that tests need. Runs before `npm install`, so it uses built-in modules only.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

/** @param {string} name */
export function findOnPath(name) {
  const folders = (process.env.PATH ?? '').split(delimiter).filter(Boolean)
  return folders.map((folder) => join(folder, name)).filter((path) => existsSync(path))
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
