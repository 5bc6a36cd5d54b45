import type { Project } from '../../support/project.js';

/** Unpacks a package of the registry into a folder of the project. npm would not install one for another platform. */
export async function unpack(project: Project, spec: string, folder: string): Promise<void> {
  await project.sh(`
    tarball=$(npm pack --loglevel=error ${spec})
    mkdir -p ${folder}
    tar -xf "$tarball" -C ${folder} --strip-components=1`);
}
