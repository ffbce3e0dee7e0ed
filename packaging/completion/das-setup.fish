# fish completion for das-setup

# Ids of the nodes in the plan that stands on the line.
function __das_setup_nodes
    for word in (commandline -opc)
        string match -q '*.dasplan' -- $word; and test -r $word
        and grep -oE '"id": *"[A-Za-z0-9_.-]+"' -- $word | cut -d '"' -f 4
    end
end

# Names of probes behind those that stand before the last comma.
function __das_setup_probes
    set -l before (string match -r '.*,' -- (commandline -ct))
    printf "$before%s\n" databases zookeeper hbase hdfs svn hosts
end

function __das_setup_logs
    set -l log (string split -m 1 = -- (commandline -ct))
    if set -q log[2]
        printf "$log[1]=%s\n" (__fish_complete_path $log[2])
    else
        printf '%s=\n' (__das_setup_nodes)
    end
end

complete -c das-setup -f
complete -c das-setup -s h -l help -d 'Print the options'
complete -c das-setup -n __fish_is_first_token -l version -d 'Print the version'

complete -c das-setup -n __fish_is_first_token -a sample -d 'Print a complete sample plan'
complete -c das-setup -n __fish_is_first_token -a products -d 'List the supported products'
complete -c das-setup -n __fish_is_first_token -a check -d 'Check the plan'
complete -c das-setup -n __fish_is_first_token -a explain -d 'Explain a rule'
complete -c das-setup -n __fish_is_first_token -a probe -d 'Test the connections'
complete -c das-setup -n __fish_is_first_token -a diff -d 'Show every line that will change'
complete -c das-setup -n __fish_is_first_token -a apply -d 'Deploy on this computer'
complete -c das-setup -n __fish_is_first_token -a restore -d 'Restore the files before the last deployment'
complete -c das-setup -n __fish_is_first_token -a bundle -d 'Create a zip for each node'
complete -c das-setup -n __fish_is_first_token -a ansible -d 'Create Ansible playbooks'
complete -c das-setup -n __fish_is_first_token -a rollout -d 'Deploy over SSH and start the nodes'
complete -c das-setup -n __fish_is_first_token -a diagram -d 'Draw the cluster as an SVG file'
complete -c das-setup -n __fish_is_first_token -a report -d 'Create a report about the cluster'
complete -c das-setup -n __fish_is_first_token -a databases -d 'Print the SQL that creates the databases, or create them'
complete -c das-setup -n __fish_is_first_token -a verify -d 'Verify that all nodes have joined the cluster'
complete -c das-setup -n __fish_is_first_token -a import -d 'Import an existing cluster into a plan'
complete -c das-setup -n __fish_is_first_token -a snapshot-script -d 'Print a script that takes a snapshot on a node'

set -l of __fish_seen_subcommand_from
set -l plan check probe diff apply bundle ansible rollout diagram report databases verify
complete -c das-setup -n "$of $plan" -k -a '(__fish_complete_suffix .dasplan)'
complete -c das-setup -n "$of restore import" -a '(__fish_complete_directories)'
complete -c das-setup -n "$of products check explain probe diff restore verify import" -l json -d 'Print a JSON array'
complete -c das-setup -n "$of probe diff apply bundle rollout databases" -l secrets -rF -d 'JSON file with the passwords'
complete -c das-setup -n "$of diff apply" -l node -x -a '(__das_setup_nodes)' -d 'Only this node'
complete -c das-setup -n "$of sample bundle ansible" -l out -x -a '(__fish_complete_directories)' -d 'Output folder'

complete -c das-setup -n "$of sample" -l pattern -x -a 'fully-distributed minimum-ha custom' -d 'Deployment pattern'
complete -c das-setup -n "$of sample import" -l product -x -a '(das-setup products 2>/dev/null)' -d 'Product'
complete -c das-setup -n "$of explain" -a '(das-setup explain 2>/dev/null | cut -f 1)' -d 'Rule'
complete -c das-setup -n "$of products" -l check -d 'Check the product profiles'
complete -c das-setup -n "$of probe" -l only -x -a '(__das_setup_probes)' -d 'Only these'
complete -c das-setup -n "$of probe" -l timeout -x -d 'Seconds for each target'
complete -c das-setup -n "$of diff" -l sides -d 'Show changes of the last deployment, and later edits'
complete -c das-setup -n "$of diff" -l against -r -F -d 'List the values that differ from another plan'
complete -c das-setup -n "$of apply" -l yes -d 'Deploy even if a server is running'
complete -c das-setup -n "$of restore" -l list -d 'List the backups only'
complete -c das-setup -n "$of restore" -l force -d 'Also replace files that were edited since'
complete -c das-setup -n "$of restore" -l remove-restored -d 'Remove restored backups'
complete -c das-setup -n "$of bundle" -l full -d 'Include the whole product pack'
complete -c das-setup -n "$of bundle" -l fetch-jars -d 'Download missing jars'
complete -c das-setup -n "$of rollout" -l dry-run -d 'Show what would be done'
complete -c das-setup -n "$of rollout" -l back -d 'Restore the files before the last deployment'
complete -c das-setup -n "$of rollout" -l yes -d 'Skip the confirmation'
complete -c das-setup -n "$of rollout" -l user -x -a '(__fish_complete_users)' -d 'SSH user'
complete -c das-setup -n "$of rollout" -l owner -x -a '(__fish_complete_users)' -d 'User that runs the servers'
complete -c das-setup -n "$of rollout" -l check -d 'Check the nodes only'
complete -c das-setup -n "$of rollout" -l no-databases -d 'Do not create databases and tables'
complete -c das-setup -n "$of rollout import" -l new-keys -d 'Trust unknown host keys'
complete -c das-setup -n "$of rollout import" -l settings -rF -d 'Settings for the playbooks'
complete -c das-setup -n "$of diagram" -l out -rF -d 'SVG file to create'
complete -c das-setup -n "$of diagram" -l slide -d 'Flow of events, in 16:9'
complete -c das-setup -n "$of report" -l out -rF -d 'HTML file to create'
complete -c das-setup -n "$of databases" -l create -d 'Create what is missing on the server'
complete -c das-setup -n "$of databases" -l tables -d 'Also create the tables'
complete -c das-setup -n "$of verify" -l logs -x -a '(__das_setup_logs)' -d 'Logs of nodes'
complete -c das-setup -n "$of import" -l yes -d 'Sign in to the other members'
complete -c das-setup -n "$of import" -l out -rF -d 'Plan file to create'
