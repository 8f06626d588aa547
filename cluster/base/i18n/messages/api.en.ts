/** English messages: api. */
import { defineMessages } from '../message.ts';

export const apiMessages = defineMessages('api', {
  notNameBackup: 'not the name of a backup',
  notAbsolutePath: 'not an absolute path',
  lengthDoesNot: 'length does not agree with base64',
  notDecimalId: 'not a decimal id',
  notTargetMembers:
    'not a target: members such as 1,3, or leader, follower, followers, minority, majority, all, random, random:2',
  notNameCast: 'not a name of the cast',
  shortestSessionTimeout: 'the shortest session timeout ({min} ms) is above the longest ({max} ms)',
  pathMadeNames: 'a path is made of names with one slash before each, such as /app/config',
});
